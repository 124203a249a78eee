import { ConditionWatch } from '@promotions/backstage-plugin-promotions-common';
import { evaluateStepCondition } from '@promotions/backstage-plugin-promotions-common/internal';
import { ConditionReport } from '@promotions/backstage-plugin-promotions-node';
import {
  describeAnyDatabase,
  describeSqlite,
} from '@promotions/testkit/databases';
import { aPolicy, until } from '@promotions/testkit/engine';
import { TestServer } from '@promotions/testkit/net';
import { readSnapshot } from '../../engine/changePipeline';
import { httpConditionSource } from '../../execution/sources/http/http';
import { httpWatch, versionedStage } from './__testUtils__/versionedStage';
import { Watcher } from './Watcher';

let server: TestServer;
let running: string;
let status: number;
let whileRequested: (() => Promise<unknown>) | undefined;

beforeAll(async () => {
  server = await TestServer.start(async () => {
    const work = whileRequested;
    whileRequested = undefined;
    await work?.();
    return { status, body: JSON.stringify({ version: running }) };
  });
});
afterAll(() => server.stop());
beforeEach(() => {
  server.recorded.length = 0;
  running = '1.0.0';
  status = 200;
});

const health = () => httpWatch({ url: server.url }, { target: 'dev' });
const versionCheck = () =>
  httpWatch({
    url: server.url,
    expression: 'response.body.version == freight.version',
  });

describeSqlite('the version of a watched condition', databases => {
  async function runningV1(watch: ConditionWatch) {
    const here = await versionedStage(databases, server, {
      conditions: [watch],
    });
    const v1 = await here.enter('1.0.0');
    await here.event('e1', 'dev', '1.0.0');
    expect(await here.probe()).toMatchObject({ status: 'True', freight: v1 });
    return { ...here, v1 };
  }

  it('is undefined in an empty stage, where a probe that needs one is skipped', async () => {
    const { probe } = await versionedStage(databases, server, {
      conditions: [versionCheck()],
    });
    const result = await probe();
    expect(result).toMatchObject({
      status: 'Unknown',
      reason: 'NothingDeployed',
    });
    expect(result?.freight).toBeUndefined();
    expect(server.recorded).toEqual([]);
  });

  it('is the desired one if it refers to freight', async () => {
    const { enter, probe } = await runningV1(versionCheck());
    const v2 = await enter('2.0.0');
    expect(await probe()).toMatchObject({
      status: 'False',
      freight: v2,
      message:
        'The check responded that "version" is "1.0.0"; freight.version is "2.0.0".',
    });
    running = '2.0.0';
    expect(await probe()).toMatchObject({ status: 'True', freight: v2 });
  });

  it('is otherwise the one that its target runs', async () => {
    const { enter, event, probe, v1 } = await runningV1(health());
    const v2 = await enter('2.0.0');
    await event('e2', 'dev', '2.0.0', 'Started');
    expect(await probe()).toMatchObject({ freight: v1 });
    await event('e3', 'dev', '2.0.0');
    expect(await probe()).toMatchObject({ status: 'True', freight: v2 });
  });

  it('discards a result if the version changed during the request', async () => {
    const { enter, probe, condition } = await runningV1(versionCheck());
    const before = await condition('Healthy');
    running = '2.0.0';
    whileRequested = () => enter('2.0.0');
    expect(await probe()).toEqual(before);
  });

  it('discards a result if a pending event changes the version', async () => {
    const { enter, probe, reportDeployment, v1 } = await runningV1(health());
    const v2 = await enter('2.0.0');
    await reportDeployment('dev', '2.0.0', 'Succeeded');
    status = 503;
    expect(await probe()).toMatchObject({ status: 'True', freight: v1 });
    expect(await probe()).toMatchObject({ status: 'False', freight: v2 });
  });

  it('does not carry the last status over to the next version', async () => {
    const { enter, probe, context, v1 } = await runningV1(versionCheck());
    const answering = (answer: () => Promise<ConditionReport>) => {
      context.source = () => ({ ...httpConditionSource, probe: answer });
    };
    answering(async () => ({ status: 'Unknown', provisional: true }));
    expect(await probe()).toMatchObject({ status: 'True', freight: v1 });
    const v2 = await enter('2.0.0');
    expect(await probe()).toMatchObject({ status: 'Unknown', freight: v2 });

    answering(async () => ({ status: 'True' }));
    await probe();
    await enter('3.0.0');
    answering(() => Promise.reject(new Error('Timed out.')));
    expect(await probe()).toMatchObject({ message: 'Timed out.' });
  });

  it('decides whether a step with `sameFreight` accepts the result', async () => {
    const here = await runningV1(health());
    here.advanceSeconds(600);
    const { freight } = await here.promote('2.0.0');
    const ask = async (heldMs = 0) =>
      evaluateStepCondition(
        await readSnapshot(here.access, here.id),
        {
          freight: freight[0],
          gate: {
            kind: 'condition',
            name: 'wait',
            stage: 'dev',
            type: 'Healthy',
            equals: 'True',
            sameFreight: true,
            for: heldMs,
          },
        },
        here.clock.now,
      ).status;
    await here.probe();
    expect(await ask()).toBe('Waiting');
    await here.event('e2', 'dev', '2.0.0');
    await here.probe();
    expect(await ask()).toBe('Met');
    // The ten healthy minutes belong to 1.0.0.
    expect(await ask(60_000)).toBe('Waiting');
  });
});

describeSqlite('an unchanged False result', databases => {
  it.each([
    ['is written during the grace period of a rollback', true],
    ['is otherwise not written', false],
  ])('%s', async (_name, autoRollback) => {
    const here = await versionedStage(
      databases,
      server,
      { conditions: [health()], healthy: ['Healthy'] },
      [aPolicy('rollback', { autoRollback })],
    );
    for (const version of ['1.0.0', '2.0.0']) {
      await here.enter(version);
      await here.event(version, 'dev', version);
      await here.probe();
    }
    status = 503;
    const first = (await here.probe())!;
    const second = (await here.probe())!;
    expect(second.observedAt > first.observedAt).toBe(autoRollback);
  });
});

describeAnyDatabase('a watcher with a cached version', databases => {
  it('probes the next version as soon as it is written', async () => {
    const here = await versionedStage(databases, server, {
      conditions: [versionCheck()],
    });
    const { context, id } = here;
    const v1 = await here.enter('1.0.0');
    const watcher = new Watcher({
      probes: context,
      discovery: { ...context, source: () => undefined, timeoutMs: 1_000 },
      discoveryIntervalMs: 60_000,
      concurrency: 2,
    });
    here.access.written = (_id, { stagesToProbe }) =>
      stagesToProbe.forEach(stage => void watcher.probeStage(id, stage));
    const resultFor = (freight: string) =>
      until(async () => {
        const result = await here.condition('Healthy');
        return result?.freight === freight && result;
      });
    watcher.watch(id, here.document, []);
    try {
      expect(await resultFor(v1)).toMatchObject({ status: 'True' });
      const v2 = await here.enter('2.0.0');
      expect(await resultFor(v2)).toMatchObject({ status: 'False' });
    } finally {
      await watcher.stop();
    }
  });
});
