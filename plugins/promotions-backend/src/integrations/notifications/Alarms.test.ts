import {
  describeAnyDatabase,
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import {
  ADA,
  createTestEngine,
  linearPipeline,
  RITA,
  stageAfter,
  TestEngineOptions,
} from '@promotions/testkit/engine';
import { brokenDocument, goodDocument } from '@promotions/testkit/fixtures';
import { TestServer } from '@promotions/testkit/net';
import { downTo } from '../../database/__testUtils__/migrations';
import { migrate } from '../../database/migrations/migrate';
import { OutboxRecorder } from '../outbox/__testUtils__/OutboxRecorder';
import { ChatChannelConfig } from './ChatChannel';

const OWNERS = 'component:default/podinfo';
const ALARM = 'podinfo: dev is unhealthy.';
const RESOLVED = '[Resolved] podinfo: 1.0.0 is verified in dev.';

/** The only stage has verified 1.0.0. */
async function setUp(
  databases: TestDatabases,
  options?: TestEngineOptions,
  chat?: ChatChannelConfig[],
) {
  const pipeline = {
    ...linearPipeline(),
    stages: [stageAfter('dev', [], [], { healthy: ['Healthy'] })],
  };
  const releases = { progressDeadline: 900_000, healthGracePeriod: 60_000 };
  const setup = await createTestEngine(databases, {
    pipeline,
    releases,
    ...options,
  });
  const sent = () => OutboxRecorder.drain(setup, chat);
  const health = async (status: string, minutes = 0) => {
    setup.advanceSeconds(1);
    await setup.reportCondition('Healthy', status);
    setup.advanceSeconds(minutes * 60);
    await setup.settle();
    return sent();
  };
  const deploy = async (version: string) => {
    const { freight } = await setup.promote(version);
    await setup.finish('dev');
    await setup.event(version, 'dev', version);
    return freight[0];
  };
  const first = await deploy('1.0.0');
  await health('True');
  const reject = () =>
    setup.engine.rejectFreight(
      setup.id,
      { freight: first, reason: 'Leaks.' },
      RITA,
    );
  const upgrade = async () => {
    await downTo(setup.knex, '20270109000010_alarms.js');
    await setup.knex('incidents').whereNot({ kind: 'unhealthy' }).delete();
    await migrate(setup.knex);
  };
  return { ...setup, pipeline, first, sent, health, deploy, reject, upgrade };
}

describeEachDatabase('the end of a problem', databases => {
  it('says that a rollback has ended it', async () => {
    const { engine, id, first, deploy, health, finish, event, sent } =
      await setUp(databases);
    await deploy('2.0.0');
    await health('True');
    await health('False');
    const rollback = { stage: 'dev', freight: first, rollback: true };
    await engine.createPromotion(id, rollback, RITA);
    await finish('dev');
    await event('back', 'dev', '1.0.0');

    expect([...(await health('True', 2)), ...(await sent())]).toContainEqual(
      expect.objectContaining({
        title: RESOLVED,
        description: expect.stringContaining('dev was rolled back to 1.0.0.'),
      }),
    );
  });

  it('replaces the alarm once, after a healthy minute', async () => {
    const { health } = await setUp(databases);
    const [alarm] = await health('False');
    expect(await health('Unknown', 4)).toEqual([]);
    expect(await health('True', 0.9)).toEqual([]);
    expect(await health('True', 0.1)).toEqual([
      {
        ...alarm,
        title: RESOLVED,
        description:
          '1.0.0 is verified in dev. The alarm was: dev is unhealthy.',
      },
    ]);
    expect(await health('True', 60)).toEqual([]);
  });

  it('sends two alarms and two ends for a flapping check', async () => {
    const { health } = await setUp(databases);
    const all = [];
    for (const healthyMinutes of [3, 3, 10, 20, 29, 31]) {
      all.push(
        ...(await health('False', 2)),
        ...(await health('True', healthyMinutes)),
      );
    }
    expect(all.map(it => it.title)).toEqual([ALARM, RESOLVED, ALARM, RESOLVED]);
  });

  it('reaches only the chats that were alarmed', async () => {
    const server = await TestServer.start(() => ({}));
    const channel = (name: string): ChatChannelConfig => ({
      name,
      url: `${server.url}/${name}`,
      format: 'slack',
      entities: () => true,
      kinds: ['stage-unhealthy'],
    });
    try {
      const chat = [channel('early')];
      const { health } = await setUp(databases, {}, chat);
      await health('False');
      chat.push(channel('late'));
      await health('True', 1);
      expect(server.recorded.map(it => it.path)).toEqual(['/early', '/early']);
    } finally {
      await server.stop();
    }
  });

  it('is sent for a removed stage and for a repaired document', async () => {
    const { health, store, clock, settle, sent, pipeline } =
      await setUp(databases);
    await health('False');
    await store.savePipelineDocument(brokenDocument(), clock.now);
    await sent();
    await store.savePipelineDocument(
      goodDocument({ pipeline: { ...pipeline, stages: [] } }),
      clock.now,
    );
    await settle();
    expect((await sent()).map(it => it.description).sort()).toEqual([
      'The document is valid again. The alarm was: The pipeline document is invalid or missing.',
      'dev was removed from the pipeline. It is no longer watched. The alarm was: dev is unhealthy.',
    ]);
  });

  it('is not sent for problems from before the upgrade, and neither are they', async () => {
    const { reject, health, upgrade } = await setUp(databases);
    await reject();
    await health('False');
    await upgrade();
    expect([
      ...(await health('False', 10)),
      ...(await health('True', 60)),
    ]).toEqual([]);
  });
});

describeAnyDatabase('the end of a problem', databases => {
  it('is not sent while nothing reports the health check', async () => {
    const { health, knex, engine, id, advanceSeconds, settle, sent } =
      await setUp(databases);
    await health('False');
    await knex('conditions').where({ type: 'Healthy' }).delete();
    await engine.reconcile(id);
    advanceSeconds(120);
    await settle();
    expect(await sent()).toEqual([]);
  });

  it("is the requester's success message, and a message to the other owners", async () => {
    const { health, deploy } = await setUp(databases);
    await deploy('2.0.0');
    const [{ scope }] = await health('False', 2);
    expect(await health('True')).toMatchObject([
      {
        scope,
        entityRef: [ADA.ref],
        title: 'podinfo: 2.0.0 was promoted to dev.',
      },
      {
        scope,
        entityRef: [OWNERS],
        excludeEntityRef: [ADA.ref],
        title: RESOLVED.replace('1.0.0', '2.0.0'),
      },
    ]);
  });

  it('is not preceded by the unknown health of a stage that is down', async () => {
    const { health } = await setUp(databases);
    await health('False');
    expect(await health('Unknown', 10)).toEqual([]);
    expect(await health('True', 1)).toMatchObject([{ title: RESOLVED }]);
    expect(await health('Unknown', 10)).toMatchObject([
      { title: 'podinfo: The health of dev is unknown.', severity: 'high' },
    ]);
  });

  it('follows an alarm that had not been sent yet', async () => {
    const { health, reportCondition } = await setUp(databases);
    await reportCondition('Healthy', 'False');
    expect((await health('True', 1)).map(it => it.title)).toEqual([
      ALARM,
      RESOLVED,
    ]);
  });

  it('follows the rejection of the version that a final stage runs', async () => {
    const { reject, sent, deploy, health } = await setUp(databases);
    await reject();
    const title = 'podinfo: dev runs 1.0.0, which was rejected.';
    expect(await sent()).toMatchObject([{ entityRef: [OWNERS], title }]);
    await deploy('2.0.0');
    expect((await health('True')).map(it => it.title)).toContain(
      RESOLVED.replace('1.0.0', '2.0.0'),
    );
  });

  it('names the namespace of a component outside the default one', async () => {
    const { health } = await setUp(databases, {
      document: { entityRef: 'component:eu/podinfo' },
    });
    expect(await health('False')).toMatchObject([
      { title: 'podinfo (eu): dev is unhealthy.' },
    ]);
  });
});
