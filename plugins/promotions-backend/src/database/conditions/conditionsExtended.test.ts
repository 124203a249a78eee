import { Condition } from '@promotions/backstage-plugin-promotions-common';
import { describeEachDatabase } from '@promotions/testkit/databases';
import {
  at,
  condition,
  freight,
  goodDocument,
  pipeline,
  promotion,
  run,
  stage,
  storeWithPipeline,
  target,
  when,
} from '@promotions/testkit/fixtures';
import { saveOnlyDocuments } from '../pipelines/batchedDocuments';

const HOUR = 3600;

const probed = {
  ...stage('dev'),
  conditions: [
    {
      type: condition().type,
      uses: 'http',
      config: {},
      every: 30_000,
      timeout: 10_000,
      ttl: 60_000,
    },
  ],
};

describeEachDatabase('a condition that is found as it is known', databases => {
  async function setUp(known: Partial<Condition> = { expiresAt: at(300) }) {
    const all = await storeWithPipeline(databases);
    const { store, id, change } = all;
    await change({ conditions: [condition(known)] });
    const extend = async (found: Partial<Condition>) => {
      const [extended] = await store.extendConditions([
        {
          pipelineId: id,
          watchRevision: 1,
          condition: condition({ ...known, ...found }),
        },
      ]);
      return extended;
    };
    const read = async () => (await store.readSnapshot(id))!.conditions[0];
    return { ...all, extend, read };
  }

  it('is not extended by a result about another version', async () => {
    const { extend } = await setUp({ freight: 'v1' });
    expect(await extend({ observedAt: at(30), freight: 'v2' })).toBe(false);
    expect(await extend({ observedAt: at(30), freight: 'v1' })).toBe(true);
  });

  it('is not extended if a version has changed since the claim', async () => {
    const { extend, change } = await setUp({});
    await change({ targets: [target()] });
    expect(await extend({ observedAt: at(30) })).toBe(false);
  });

  it('is extended, and nobody has to decide anything', async () => {
    const { extend, read, revision } = await setUp();
    const before = await revision();
    const found = { observedAt: at(30), expiresAt: at(330) };
    expect(await extend({ ...found, lastTransitionAt: at(30) })).toBe(true);
    expect(await read()).toEqual(condition(found));
    expect(await revision()).toBe(before);
  });

  it.each<[string, Partial<Condition>]>([
    ['another status', { status: 'False' }],
    ['another message', { message: 'It says so.' }],
    ['another source', { source: 'step:http' }],
    ['no end', { expiresAt: undefined }],
    ['an earlier time', { observedAt: at(-10) }],
    ['so late that it may expire', { observedAt: at(250), expiresAt: at(550) }],
    ['another place', { target: 'eu' }],
  ])('is left to a pass with %s', async (_, found) => {
    const { extend, read } = await setUp();
    expect(
      await extend({ observedAt: at(30), expiresAt: at(330), ...found }),
    ).toBe(false);
    expect(await read()).toEqual(condition({ expiresAt: at(300) }));
  });

  it('is left to a pass while something is under way that may wait for it', async () => {
    const { id, extend, change } = await setUp();
    const found = { observedAt: at(30), expiresAt: at(330) };
    await change({ freightCreated: [freight(1)] });
    await change({ runs: [run('R1', { state: 'Progressing' })] });
    expect(await extend(found)).toBe(false);
    await change({ runs: [run('R1')] });
    expect(await extend(found)).toBe(true);
    await change({
      promotionsCreated: [promotion(id, 'P1', 'prod', freight(1))],
    });
    expect(await extend({ ...found, observedAt: at(31) })).toBe(true);
    await change({ promotionsUpdated: [{ id: 'P1', phase: 'Running' }] });
    expect(await extend({ ...found, observedAt: at(32) })).toBe(false);
  });

  it('is extended with many others by one statement', async () => {
    const { store, id, change, database } = await setUp();
    const stages = Array.from({ length: 50 }, (_, n) => `stage-${n}`);
    const known = stages.map(name => condition({ stage: name }));
    await change({ conditions: known });
    const statements: string[] = [];
    database.knex.on('query', ({ sql }) => statements.push(sql));
    const extended = await store.extendConditions(
      known.map((each, n) => ({
        pipelineId: id,
        watchRevision: 1,
        condition: {
          ...each,
          observedAt: at(30),
          status: n % 2 ? 'True' : 'No',
        },
      })),
    );
    expect(extended).toEqual(stages.map((_, n) => n % 2 === 1));
    expect(statements).toHaveLength(1);
  });
});

describeEachDatabase('a pipeline that waits for an expiry', databases => {
  async function setUp(restsUntil?: string | null) {
    const all = await storeWithPipeline(databases);
    const { store, id, change } = all;
    await change({
      conditions: [condition({ expiresAt: at(60) })],
      wakeAt: at(60),
      restsUntil,
    });
    const wakeAt = async () => (await store.readSnapshot(id))!.wakeAt;
    const extend = async () =>
      store.extendConditions([
        {
          pipelineId: id,
          watchRevision: (await store.readWatched(id))!.watchRevision,
          condition: condition({ observedAt: at(30), expiresAt: at(90) }),
        },
      ]);
    return { ...all, wakeAt, extend };
  }

  it('rests until the later one where the time was extended', async () => {
    const { store, id, wakeAt, extend } = await setUp(null);
    await store.restPipelines(when(30));
    expect(await wakeAt()).toBe(at(60));
    await extend();
    await store.restPipelines(when(30));
    expect(await wakeAt()).toBe(at(90));
    expect(await store.duePipelines(when(89), 10)).toEqual([]);
    expect(await store.duePipelines(when(90), 10)).toEqual([id]);
  });

  it.each([
    [
      'does not rest through its turn in a wave',
      { pipeline: pipeline({ stages: [probed] }) },
      60,
    ],
    ['rests on if a wave leaves it as it is', {}, 90],
  ])('%s', async (_, document, due) => {
    const { store, wakeAt, extend } = await setUp(null);
    await store.database.write(tx =>
      saveOnlyDocuments(
        tx,
        [goodDocument(document)],
        ([row]) => row,
        when(10),
        when(75),
      ),
    );
    expect(await extend()).toEqual([true]);
    await store.restPipelines(when(30));
    expect(await wakeAt()).toBe(at(due));
  });

  it('rests no longer than until anything else may happen', async () => {
    const { store, wakeAt, extend } = await setUp(at(70));
    await extend();
    await store.restPipelines(when(30));
    expect(await wakeAt()).toBe(at(70));
    // That is no expiry any more.
    await store.restPipelines(when(31));
    expect(await wakeAt()).toBe(at(70));
  });

  it('is looked at where it waits for something else, or was woken', async () => {
    const other = await setUp();
    await other.extend();
    await other.store.restPipelines(when(30));
    expect(await other.wakeAt()).toBe(at(60));

    const woken = await setUp(null);
    await woken.extend();
    await woken.store.wakePipelines(when(30), [woken.id]);
    await woken.store.restPipelines(when(29));
    expect(await woken.wakeAt()).toBe(at(30));
  });

  it('is looked at in any case once the instant has come', async () => {
    const { store, id, extend } = await setUp(at(HOUR));
    await extend();
    await store.restPipelines(when(60));
    expect(await store.duePipelines(when(60), 10)).toEqual([id]);
  });
});
