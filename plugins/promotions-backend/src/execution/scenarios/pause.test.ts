import { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  createTestEngine,
  singleStagePipeline,
  TestEngine,
  until,
} from '@promotions/testkit/engine';
import { z } from 'zod';
import { OutboxRecorder } from '../../integrations/outbox/__testUtils__/OutboxRecorder';

const calls: string[] = [];
const deploy = createStepRunner({
  uses: 'deploy',
  description: 'Starts a deployment that never ends',
  schema: { config: z.object({}) },
  async run() {
    calls.push('run');
    return { status: 'Running', retryAfterMs: 1_000 };
  },
  async withdraw() {
    calls.push('withdraw');
  },
});
const runners = [deploy];
const promotion = { steps: [{ uses: 'compose-output', with: {} }] };
const verification = { tasks: [{ id: 'test', uses: 'deploy' }] };

describeAnyDatabase('work from before a pause of automation', databases => {
  let setup: TestEngine;

  afterEach(() => setup.stop());

  async function start(stage: Omit<StageDocument, 'name'>) {
    const pipeline = singleStagePipeline({ stage });
    setup = await createTestEngine(databases, { pipeline });
    setup.startWorker({ runners, topics: ['deployments'] });
    calls.length = 0;
    return setup.promote('1.0.0');
  }

  /** No pass runs, so the worker is the first to see the work. */
  async function restartPaused() {
    await setup.stop();
    setup.advanceSeconds(60);
    calls.length = 0;
    const pausedSince = setup.clock.now.toISOString();
    setup.access.configured.pausedSince = pausedSince;
    setup.startWorker({ runners, pausedSince });
  }

  const abortedRun = () =>
    until(async () => (await setup.snapshot()).runs.find(run => run.abortedBy));

  it('ends a running promotion without a step or a cleanup', async () => {
    const running = await start({ promotion: { steps: [{ uses: 'deploy' }] } });
    await until(async () => calls.length > 0);
    await restartPaused();
    expect(await setup.waitForEnd(running)).toMatchObject({ phase: 'Aborted' });
    expect(calls).toEqual([]);
  });

  it('aborts a running task, and runs it again on request', async () => {
    await start({ promotion, verification });
    await until(async () => calls.length > 0);
    await restartPaused();
    const run = await abortedRun();
    expect(calls).toEqual([]);

    await setup.engine.rerun(run.id, {}, ADA);
    await until(async () => calls.includes('run'));
  });

  it('starts no task when an earlier promotion is deployed', async () => {
    const targets = [{ name: 'dev' }];
    const earlier = await start({ promotion, verification, targets });
    await setup.waitForEnd(earlier);
    await restartPaused();
    await setup.event('deployed', 'dev', '1.0.0');
    expect(await abortedRun()).toMatchObject({ deploy: 'Succeeded' });
    expect(calls).toEqual([]);
  });

  it('does not deliver the event of an earlier step', async () => {
    const config = { topic: 'deployments', payload: {} };
    const steps = [{ uses: 'publish-event', with: config }];
    const earlier = await start({ promotion: { steps } });
    await setup.waitForEnd(earlier);
    expect(await setup.timelineKinds()).toContain('step.published');
    await restartPaused();
    const outbox = new OutboxRecorder(setup.access);
    try {
      await until(async () => (await setup.knex('outbox')).length === 0);
    } finally {
      await outbox.stop();
    }
    expect(new Set(outbox.events.map(({ topic }) => topic))).toEqual(
      new Set(['promotions']),
    );
  });
});
