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

describeEachDatabase('an unchanged condition', databases => {
  async function setUp(stored: Partial<Condition> = { expiresAt: at(300) }) {
    const all = await storeWithPipeline(databases);
    const { store, id, change } = all;
    await change({ conditions: [condition(stored)] });
    const extend = async (found: Partial<Condition>, watchRevision = 1) => {
      const [extended] = await store.extendConditions([
        {
          pipelineId: id,
          watchRevision,
          condition: condition({ ...stored, ...found }),
        },
      ]);
      return extended;
    };
    const read = async () => (await store.readSnapshot(id))!.conditions[0];
    return { ...all, extend, read };
  }

  it('is not extended by a result for another version', async () => {
    const { extend } = await setUp({ freight: 'v1' });
    expect(await extend({ observedAt: at(30), freight: 'v2' })).toBe(false);
    expect(await extend({ observedAt: at(30), freight: 'v1' })).toBe(true);
  });

  it('is not extended if a version has changed since the claim', async () => {
    const { extend, change } = await setUp({});
    await change({ targets: [target()] });
    expect(await extend({ observedAt: at(30) })).toBe(false);
  });

  it('is extended without a new revision', async () => {
    const { extend, read, revision } = await setUp();
    const before = await revision();
    const found = { observedAt: at(30), expiresAt: at(330) };
    expect(await extend({ ...found, lastTransitionAt: at(30) })).toBe(true);
    expect(await read()).toEqual(condition(found));
    expect(await revision()).toBe(before);
  });

  it.each<[string, Partial<Condition>]>([
    ['a different status', { status: 'False' }],
    ['a different message', { message: 'It says so.' }],
    ['a different source', { source: 'step:http' }],
    ['no expiry', { expiresAt: undefined }],
    ['an earlier time', { observedAt: at(-10) }],
    ['little lifetime left', { observedAt: at(250), expiresAt: at(550) }],
    ['a different target', { target: 'eu' }],
  ])('is not extended by a result with %s', async (_, found) => {
    const { extend, read } = await setUp();
    expect(
      await extend({ observedAt: at(30), expiresAt: at(330), ...found }),
    ).toBe(false);
    expect(await read()).toEqual(condition({ expiresAt: at(300) }));
  });

  it('is not extended while work in its stage may wait for it', async () => {
    const { store, id, extend, change } = await setUp();
    const extendAt = async (seconds: number) =>
      extend(
        { observedAt: at(seconds), expiresAt: at(330) },
        (await store.readWatched(id))!.watchRevision,
      );
    const start = async (name: string, stageName: string) => {
      await change({
        promotionsCreated: [promotion(id, name, stageName, freight(1))],
      });
      await change({
        promotionsUpdated: [{ id: name, phase: 'Running', startedAt: at(40) }],
      });
    };
    const { stage: own } = condition();
    await change({ freightCreated: [freight(1)] });
    await change({ runs: [run('R1', { stage: own, state: 'Progressing' })] });
    expect(await extendAt(30)).toBe(false);
    await change({ runs: [run('R1', { stage: own })] });
    expect(await extendAt(30)).toBe(true);
    await start('P1', 'other');
    expect(await extendAt(31)).toBe(true);
    await start('P2', own);
    expect(await extendAt(41)).toBe(false);
  });

  it('is extended in a batch with one statement', async () => {
    const { store, id, change, database } = await setUp();
    const stages = Array.from({ length: 50 }, (_, n) => `stage-${n}`);
    const stored = stages.map(name => condition({ stage: name }));
    await change({ conditions: stored });
    const statements: string[] = [];
    database.knex.on('query', ({ sql }) => statements.push(sql));
    const extended = await store.extendConditions(
      stored.map((each, n) => ({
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

describeEachDatabase(
  'a pipeline waiting for a condition to expire',
  databases => {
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

    it('is postponed to the extended expiry', async () => {
      const { store, id, wakeAt, extend } = await setUp(null);
      await store.postponeWakeUps(when(30));
      expect(await wakeAt()).toBe(at(60));
      await extend();
      await store.postponeWakeUps(when(30));
      expect(await wakeAt()).toBe(at(90));
      expect(await store.duePipelines(when(89), 10)).toEqual([]);
      expect(await store.duePipelines(when(90), 10)).toEqual([id]);
    });

    it.each([
      [
        'is not postponed if a wave changes it',
        { pipeline: pipeline({ stages: [probed] }) },
        60,
      ],
      ['is postponed if a wave leaves it unchanged', {}, 90],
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
      await store.postponeWakeUps(when(30));
      expect(await wakeAt()).toBe(at(due));
    });

    it('is not postponed past its next other wake-up', async () => {
      const { store, wakeAt, extend } = await setUp(at(70));
      await extend();
      await store.postponeWakeUps(when(30));
      expect(await wakeAt()).toBe(at(70));
      // The wake-up is no longer for an expiry.
      await store.postponeWakeUps(when(31));
      expect(await wakeAt()).toBe(at(70));
    });

    it('is not postponed if it waits for something else or was woken', async () => {
      const other = await setUp();
      await other.extend();
      await other.store.postponeWakeUps(when(30));
      expect(await other.wakeAt()).toBe(at(60));

      const woken = await setUp(null);
      await woken.extend();
      await woken.store.wakePipelines(when(30), [woken.id]);
      await woken.store.postponeWakeUps(when(29));
      expect(await woken.wakeAt()).toBe(at(30));
    });

    it('is not postponed once it is due', async () => {
      const { store, id, extend } = await setUp(at(HOUR));
      await extend();
      await store.postponeWakeUps(when(60));
      expect(await store.duePipelines(when(60), 10)).toEqual([id]);
    });
  },
);
