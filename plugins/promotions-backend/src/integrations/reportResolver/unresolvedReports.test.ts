import {
  Artifact,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import { PendingEvent } from '@promotions/backstage-plugin-promotions-common/internal';
import { CommitHistory } from '@promotions/backstage-plugin-promotions-node';
import {
  describeEachDatabase,
  describeSqlite,
  TestDatabases,
} from '@promotions/testkit/databases';
import {
  ADA,
  aPolicy,
  CLUSTER,
  createTestEngine,
  createTestResolver,
  singleStagePipeline,
  until,
} from '@promotions/testkit/engine';
import { lookupFor } from '../../planner/pass/deployments/resolveRevision';
import { SeenRevisions } from '../../database/Store';
import { readSnapshot } from '../../engine/changePipeline';

const [PROMOTED, LATER, LATEST] = [...'abc'].map(digit => digit.repeat(40));
const artifacts: Artifact[] = [
  { kind: 'image', name: 'image', repository: 'acme/app', tag: '2.0.0' },
  {
    kind: 'commit',
    name: 'source',
    repository: 'https://git.example.com/app',
    commit: PROMOTED,
  },
];

/** Dev waits for the deployment of 2.0.0, and git is down. */
async function setUp(databases: TestDatabases, pipeline?: Pipeline) {
  const test = await createTestEngine(databases, { pipeline });
  const { id, engine, store, access, advanceSeconds } = test;
  const { freight } = await engine.createFreight(
    id,
    { artifacts, origin: pipeline?.origins[0].name },
    ADA,
  );
  await engine.createPromotion(id, { stage: 'dev', freight: freight.id }, ADA);
  await test.finish('dev');
  const held = jest.fn().mockRejectedValue(new Error('502 Bad Gateway'));
  const history: CommitHistory = { held };
  const reports = createTestResolver(access, {
    histories: () => [history],
    // A report waits a second for a search, and a busy machine needs time to store it.
    timeoutMs: 4_000,
  });
  const eventOf = (revision: string, phase: PendingEvent['phase']) => {
    advanceSeconds(1);
    const at = access.now().toISOString();
    const place = { stage: 'dev', target: 'dev', sender: CLUSTER.name };
    return {
      ...place,
      id: `${revision} ${phase}`,
      at,
      receivedAt: at,
      revision,
      phase,
    };
  };
  return {
    ...test,
    held,
    history,
    reports,
    eventOf,
    send: async (
      revision: string,
      phase: PendingEvent['phase'],
      candidates?: SeenRevisions,
    ) => {
      const event = { ...eventOf(revision, phase), pipeline: id };
      const outcome = await reports.accept(event, CLUSTER, candidates);
      await engine.reconcile(id);
      return outcome;
    },
    /** Stores a report like a replica that stops before it has resolved it. */
    abandon: (event: PendingEvent) =>
      store.insertReports([{ pipelineId: id, event }], access.now()),
    /** Stores an event like a replica of 1.1.0. */
    overtake: async (event: PendingEvent) => {
      const report = { pipelineId: id, event };
      await store.insertReports([report], access.now());
      await store.saveResolutions([{ report, event }], access.now());
      await engine.reconcile(id);
    },
    retryAfter: async (seconds: number) => {
      advanceSeconds(seconds);
      await reports.resolveDue();
      await engine.reconcile(id);
    },
    unresolved: async () =>
      (await store.readReports([id]))[0].map(({ event }) => event.revision),
    run: async () => (await test.snapshot()).runs[0],
    messages: async (): Promise<string[]> =>
      (await store.listTimeline(id, { limit: 100 })).items.map(
        it => it.message,
      ),
  };
}

describeEachDatabase('a new report', databases => {
  it('of a failure defers verification until it is resolved', async () => {
    const { abandon, overtake, eventOf, run, retryAfter } =
      await setUp(databases);
    const success = eventOf(PROMOTED, 'Succeeded');
    await abandon(eventOf(PROMOTED, 'Failed'));

    await overtake(success);
    expect(await run()).toMatchObject({ state: 'Progressing' });

    await retryAfter(10);
    expect(await run()).toMatchObject({ state: 'Failed' });
  });

  it('of a failure defers starts, and sets a wake time', async () => {
    const test = await setUp(databases);
    await test.createFreight('3.0.0');
    const policy = aPolicy('all', { autoPromotion: true });
    Object.assign(test.access.configured, { policies: [policy] });
    await test.abandon(test.eventOf(PROMOTED, 'Failed'));

    await test.engine.reconcile(test.id);
    expect(await test.snapshot()).toMatchObject({
      promotions: [{}],
      wakeAt: expect.any(String),
    });

    await test.retryAfter(10);
    expect((await test.snapshot()).promotions).toHaveLength(2);
  });

  it('that matches no promotion says so, and can be sent again', async () => {
    const { send, run } = await setUp(databases);
    const seen = (revision: string): SeenRevisions => ({
      phase: 'Succeeded',
      revisions: [],
      sources: [{ revision }],
    });
    expect(await send(PROMOTED, 'Succeeded', seen('9.0.0'))).toEqual({
      status: 202,
      message: 'No reported revision matches a promotion.',
    });
    await send(PROMOTED, 'Succeeded');
    expect(await run()).toMatchObject({ state: 'Succeeded' });
  });
});

describeSqlite('while git is down', databases => {
  const failures = (messages: string[]) =>
    messages.filter(it => it.includes('in dev/dev: Failed.'));

  it('the images decide once a search has timed out', async () => {
    const { send, held, retryAfter, snapshot, reports } =
      await setUp(databases);
    held.mockReturnValue(new Promise(() => {}));
    const images = ['acme/app:1.0.0'];
    await send(LATER, 'Succeeded', {
      phase: 'Succeeded',
      revisions: [LATER],
      images,
    });
    expect((await snapshot()).targets).toEqual([]);

    await until(async () => held.mock.calls[0][0].signal.aborted);
    await retryAfter(5);

    expect((await snapshot()).targets).toMatchObject([{ revision: images[0] }]);
    await reports.stop();
  });

  it('a failure that the controller has undone still fails the release', async () => {
    const test = await setUp(databases);
    await test.send(LATER, 'Failed');
    await test.send('acme/app:1.0.0', 'Succeeded');

    test.held.mockResolvedValue([PROMOTED]);
    await test.retryAfter(5);
    await until(async () => (await test.unresolved()).length === 0);
    await test.settle();

    expect(await test.run()).toMatchObject({ state: 'Failed' });
    expect((await test.snapshot()).targets).toMatchObject([
      { revision: 'acme/app:1.0.0' },
    ]);
  });

  it('a failure that a replica of 1.1 overtakes is logged', async () => {
    const { abandon, overtake, eventOf, retryAfter, messages } =
      await setUp(databases);
    await abandon(eventOf(PROMOTED, 'Failed'));
    await overtake(eventOf(PROMOTED, 'Succeeded'));
    await retryAfter(10);
    expect(failures(await messages())).toHaveLength(1);
  });

  it('a failure is logged once if a pass has its commit before the retry', async () => {
    const test = await setUp(databases);
    await test.send(LATER, 'Failed');
    test.held.mockResolvedValue([PROMOTED]);
    const snapshot = await readSnapshot(test.access, test.id);
    await test.reports.commits.read(snapshot, [
      lookupFor(snapshot, snapshot.targets[0])!,
    ]);
    await test.engine.reconcile(test.id);

    await test.overtake(test.eventOf(PROMOTED, 'Succeeded'));
    await test.retryAfter(5);

    expect(failures(await test.messages())).toHaveLength(1);
  });

  it('a deferred success is dropped only for a resolved report', async () => {
    const { send, retryAfter, unresolved } = await setUp(databases);
    await send(LATER, 'Succeeded');
    await send(LATEST, 'Started');
    await retryAfter(5);
    expect(await unresolved()).toEqual([LATER, LATEST]);

    await send(PROMOTED, 'Succeeded');
    await retryAfter(5);
    expect(await unresolved()).toEqual([]);
  });

  it('deferred successes do not pile up, but a failure stays', async () => {
    const { send, retryAfter, unresolved } = await setUp(databases);
    const failed = 'd'.repeat(40);
    await send(failed, 'Failed');
    await send(LATER, 'Succeeded');
    await send(LATEST, 'Succeeded');
    await retryAfter(5);
    expect(await unresolved()).toEqual([failed, LATER, LATEST]);

    await retryAfter(600);
    expect(await unresolved()).toEqual([failed, LATEST]);
  });

  it('a deferred success outlasts a report for one of two origins', async () => {
    const { send, retryAfter, unresolved } = await setUp(
      databases,
      singleStagePipeline({
        origins: ['app', 'db'],
        stage: {
          freight: ['app', 'db'].map(origin => ({
            origin,
            sources: { direct: true },
          })),
          targets: [{ name: 'dev' }],
          promotion: { steps: [{ uses: 'compose-output' }] },
        },
      }),
    );
    await send(LATER, 'Succeeded');
    await send(PROMOTED, 'Succeeded');
    await retryAfter(5);
    expect(await unresolved()).toEqual([LATER]);
  });

  it('a deferred failure causes no searches and no passes for later repeats', async () => {
    const { send, held, reports, eventOf, id, snapshot } =
      await setUp(databases);
    await send(LATER, 'Failed');
    await send(PROMOTED, 'Succeeded');

    await reports.accept(
      { ...eventOf(PROMOTED, 'Succeeded'), id: 'repeat', pipeline: id },
      CLUSTER,
    );

    expect((await snapshot()).events).toEqual([]);
    expect(held).toHaveBeenCalledTimes(1);
  });

  it('a report that expires is logged', async () => {
    const { send, retryAfter, unresolved, messages } = await setUp(databases);
    await send(LATER, 'Failed');
    await retryAfter(25 * 3600);
    expect(await unresolved()).toEqual([]);
    expect(await messages()).toContain(
      `Event ignored: revision ${LATER} of target dev (Failed) could not be read.`,
    );
  });
});

describeSqlite('a commit that the repository lacks', databases => {
  it('is drift only after five minutes', async () => {
    const test = await setUp(databases);
    test.held.mockResolvedValue([]);
    test.history.describe = async () => undefined;
    const target = async () => (await test.snapshot()).targets[0];

    await test.send(LATER, 'Succeeded');
    expect(await target()).toMatchObject({ revision: LATER, drift: false });

    await test.retryAfter(300);
    await until(async () => (await test.unresolved()).length === 0);
    await test.settle();
    expect(await target()).toMatchObject({ revision: LATER, drift: true });
  });
});
