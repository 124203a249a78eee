import { mockServices } from '@backstage/backend-test-utils';
import { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import { explainStage } from '@promotions/backstage-plugin-promotions-common/internal';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  boardStages,
  createTestEngine,
  linearPipeline,
  RITA,
  singleStagePipeline,
  stageAfter,
  TestEngine,
  until,
} from '@promotions/testkit/engine';
import { changeOutside } from '../../engine/__testUtils__/changeOutside';
import { Fleet } from '../../fleet/scope/Fleet';
import { EnvironmentCache } from '../../outbound/environments/EnvironmentCache';
import { runnerOf } from '../worker/__testUtils__/work';

describeAnyDatabase('advice', databases => {
  let setup: TestEngine;
  afterEach(() => setup.stop());

  const single = (steps: NonNullable<StageDocument['promotion']>['steps']) =>
    singleStagePipeline({ stage: { promotion: { steps } } });

  async function read(name = 'dev') {
    const stages = await boardStages(setup);
    const stage = stages.find(it => it.name === name)!;
    const board = { stages, freight: (await setup.snapshot()).freight };
    return {
      stage,
      actions: stage.findings![0].actions.map(it => it.text),
      why: explainStage({ board, stage }),
    };
  }

  async function release(version: string, stage = 'dev') {
    await setup.promote(version, stage);
    await setup.finish(stage);
    await setup.event(`${stage} ${version}`, stage, version);
  }

  it('names the step before Keep, for a version that skipped a stage', async () => {
    setup = await createTestEngine(databases);
    await release('1.0.0');
    await release('1.0.0', 'staging');
    const freight = [await setup.freight('2.0.0')];
    await changeOutside(setup.access, setup.id, {
      stage: 'staging',
      value: '2.0.0',
      freight,
    });
    expect((await read('staging')).actions).toEqual([
      'To promote 2.0.0 to staging, first promote it through the upstream stages, or ask a user with the permission promotions.freight.approve to skip them.',
      'Restore 1.0.0 by promoting it to staging.',
    ]);
    await release('2.0.0');
    expect((await read('staging')).actions[0]).toBe(
      'Keep 2.0.0 by promoting it to staging.',
    );
  });

  it('keeps a fix that was made in the cluster, and does not suggest it as the next version', async () => {
    const stages = [stageAfter('dev', [], [], { healthy: ['Healthy'] })];
    setup = await createTestEngine(databases, {
      pipeline: { ...linearPipeline(), stages },
    });
    await release('1.0.0');
    for (const status of ['True', 'False', 'True']) {
      setup.advanceSeconds(60);
      await setup.reportCondition('Healthy', status);
    }
    const fix = await setup.freight('1.0.1');
    await setup.event('by hand', 'dev', '1.0.1');
    const { actions, stage } = await read();
    expect(actions).toEqual([
      'Keep 1.0.1 by promoting it to dev.',
      'Restore 1.0.0 by promoting it to dev.',
    ]);
    expect(stage.suggestion?.freight).not.toBe(fix);
  });

  it('says what a version lacks, and offers Retry once it has that', async () => {
    const pipeline = single([
      {
        uses: 'compose-output',
        with: { ticket: '${{ freight.metadata.ticket }}' },
      },
    ]);
    setup = await createTestEngine(databases, { pipeline, worker: {} });
    const { freight } = await setup.waitForEnd(await setup.promote('1.0.0'));
    expect((await read()).actions).toEqual([
      '1.0.0 has no value for `freight.metadata.ticket`, so it would fail again. Release a version that has it, or change the step.',
    ]);
    await setup.engine.updateFreight(
      setup.id,
      freight[0],
      { metadata: { ticket: 'T-1' } },
      ADA,
    );
    expect((await read()).actions).toEqual([
      expect.stringContaining('retry the promotion'),
    ]);
  });

  it('ends a forgotten approval before it promotes a fix', async () => {
    setup = await createTestEngine(databases, {
      pipeline: single([{ uses: 'wait-for-approval' }]),
      worker: {},
    });
    const forgotten = await setup.promote('1.0.0');
    await setup.waitForMessage(forgotten, /./);
    await setup.freight('1.2.0');
    expect((await read()).why.action).toBe(
      'Approve the promotion of 1.0.0 to dev, or abort it. No other can start until then.',
    );
    await setup.engine.abortPromotion(forgotten.id, ADA);
    await setup.waitForEnd(forgotten);
    expect((await read()).why.action).toBe('Promote 1.2.0 to dev.');
  });

  it('names whom a reader without the permission must ask', async () => {
    setup = await createTestEngine(databases);
    setup.access.configured.contacts = {
      promote: ['group:default/sre'],
      override: [],
    };
    await setup.promote('1.0.0');
    await setup.finish('dev', 'Failed');
    const may = {
      createFreight: false,
      reject: false,
      refresh: false,
      stage: () => ({ promote: false }) as never,
    };
    const { stages } = await setup.engine.board(
      setup.id,
      { freightLimit: 1 },
      may,
      RITA,
    );
    expect(stages[0].findings![0].actions[0].text).toMatch(
      / You lack the permission, so ask sre\.$/,
    );
  });

  it('is listed in the fleet while a step waits for a person', async () => {
    setup = await createTestEngine(databases, {
      pipeline: single([{ uses: 'canary' }]),
    });
    const fleet = new Fleet(
      setup.access,
      new EnvironmentCache(() => [], setup.store.listEnvironments),
      mockServices.logger.mock(),
    );
    const isListed = async () => {
      await fleet.projector.catchUp();
      return Boolean(
        await setup
          .knex('fleet_facets')
          .where({ value: 'needsAttention' })
          .first(),
      );
    };
    await setup.promote('1.0.0');
    expect(await isListed()).toBe(false);
    const paused = {
      status: 'Running',
      waitingFor: 'person',
      message: 'Paused',
      retryAfterMs: 1e7,
    };
    setup.startWorker({ runners: [runnerOf('canary', () => paused)] });
    expect(await until(isListed)).toBe(true);
  });
});
