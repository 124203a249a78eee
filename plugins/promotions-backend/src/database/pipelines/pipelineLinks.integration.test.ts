import { describePostgres } from '@promotions/testkit/databases';
import {
  at,
  aWait,
  freight,
  goodDocument,
  TestChanges,
  pipeline,
  promotion,
  stage,
  when,
  writeChanges,
} from '@promotions/testkit/fixtures';
import { RevisionConflictError, Store } from '../Store';

jest.setTimeout(120_000);

const REPLICAS = 3;
const LOCK = { kind: 'lock' as const, name: 'database', lock: 'database' };
/** Later than every wake-up time in these tests. */
const NOW = when(100);

/*
 * Simulates the engine on several replicas: a pipeline is evaluated when it is
 * due, and again after every new wait.
 */
describePostgres('linked pipelines', databases => {
  /** Each pipeline depends on the prod stage of the previous one. */
  async function setUp(names: string[]) {
    const database = await databases.create();
    const store = await Store.create(database);
    const stores = [
      store,
      ...(await Promise.all(
        Array.from({ length: REPLICAS - 1 }, async () =>
          Store.create(await database.replica()),
        ),
      )),
    ];
    const refOf = (n: number) =>
      `component:default/${names[(n + names.length) % names.length]}`;
    const ids: string[] = [];
    for (const n of names.keys()) {
      const { id } = await store.savePipelineDocument(
        goodDocument({
          entityRef: refOf(n),
          pipeline: pipeline({
            stages: [
              {
                ...stage('prod'),
                gates: [
                  LOCK,
                  {
                    kind: 'dependency',
                    name: 'before',
                    relation: 'dependsOn',
                    stage: 'prod',
                  },
                ],
              },
            ],
          }),
          entity: {
            relations: [{ type: 'dependsOn', targetRef: refOf(n - 1) }],
          },
        }),
        when(0),
      );
      ids.push(id);
    }
    return { store, stores, ids, refOf };
  }

  /** Returns false on a revision conflict. */
  async function tryToWrite(
    store: Store,
    id: string,
    revision: number,
    changes: TestChanges,
  ): Promise<boolean> {
    try {
      await writeChanges(store, id, revision, changes, NOW);
      return true;
    } catch (error) {
      if (error instanceof RevisionConflictError) {
        return false;
      }
      throw error;
    }
  }

  async function writeAgain(
    store: Store,
    id: string,
    changes: TestChanges,
  ): Promise<void> {
    for (;;) {
      const { revision } = (await store.getPipeline(id))!;
      if (await tryToWrite(store, id, revision, changes)) {
        return;
      }
    }
  }

  it('hold a lock one at a time, without starvation', async () => {
    const PER_PIPELINE = 6;
    const { store, stores, ids } = await setUp(['a', 'b', 'c']);
    for (const id of ids) {
      const all = Array.from({ length: PER_PIPELINE }, (_, n) => freight(n));
      await writeAgain(store, id, {
        freightCreated: all,
        promotionsCreated: all.map((f, n) =>
          promotion(id, `${id}-${n}`, 'prod', f),
        ),
        wakeAt: at(0),
      });
    }
    let remaining = ids.length * PER_PIPELINE;
    const holders: string[] = [];
    const holderCounts: number[] = [];
    const ends: Array<Promise<void>> = [];

    async function end(by: Store, id: string, promotionId: string) {
      holders.splice(holders.indexOf(promotionId), 1);
      await writeAgain(by, id, {
        promotionsUpdated: [
          { id: promotionId, phase: 'Succeeded', finishedAt: at(9) },
        ],
        wakeAt: NOW.toISOString(),
      });
      remaining--;
    }

    async function pass(by: Store, id: string) {
      const snapshot = (await by.readSnapshot(id))!;
      const { revision, promotions, locks, waits } = snapshot;
      const pending = promotions.find(p => p.phase === 'Pending');
      if (!pending || promotions.some(p => p.phase === 'Running')) {
        await tryToWrite(by, id, revision, { waits: [], wakeAt: null });
      } else if (locks.length > 0) {
        await tryToWrite(by, id, revision, {
          waits: [aWait()],
          wakeAt: waits.length > 0 ? null : NOW.toISOString(),
        });
      } else {
        const started = await tryToWrite(by, id, revision, {
          promotionsUpdated: [
            {
              id: pending.id,
              phase: 'Running',
              startedAt: at(1),
              locks: ['database'],
            },
          ],
          waits: [],
          wakeAt: null,
        });
        if (started) {
          holders.push(pending.id);
          holderCounts.push(holders.length);
          ends.push(end(by, id, pending.id));
        }
      }
    }

    await Promise.all(
      stores.map(async by => {
        for (let idle = 0; remaining > 0 && idle < 50;) {
          const due = await by.duePipelines(NOW, 10);
          await Promise.all(due.map(id => pass(by, id)));
          idle = due.length + holders.length > 0 ? 0 : idle + 1;
        }
      }),
    );
    await Promise.all(ends);
    expect(remaining).toBe(0);
    expect(Math.max(...holderCounts)).toBe(1);
    expect(holderCounts).toHaveLength(ids.length * PER_PIPELINE);
    expect((await store.readSnapshot(ids[0]))?.locks).toEqual([]);
  });

  it('never miss a wake-up for a new wait', async () => {
    const { store, stores, ids, refOf } = await setUp(['a', 'b']);
    const [a, b] = ids;
    const waits = [
      aWait(),
      aWait({ kind: 'dependency', key: `${refOf(0)}/prod`, gate: 'before' }),
    ];
    await writeAgain(store, a, { freightCreated: [freight(1)] });
    for (let round = 0; round < 40; round++) {
      const id = `P${round}`;
      await writeAgain(store, b, { waits: [], wakeAt: null });
      await writeAgain(store, a, {
        promotionsCreated: [promotion(a, id, 'prod', freight(1))],
        promotionsUpdated: [
          { id, phase: 'Running', startedAt: at(1), locks: ['database'] },
        ],
      });
      const waiting = (async () => {
        await writeAgain(stores[1], b, { waits, wakeAt: null });
        // The re-evaluation after a new wait, which races with the other write.
        return (await stores[1].readSnapshot(b))!;
      })();
      const ending = writeAgain(stores[2], a, {
        promotionsUpdated: [{ id, phase: 'Succeeded', finishedAt: at(2) }],
      });
      const [snapshot] = await Promise.all([waiting, ending]);
      const sawTheEnd =
        snapshot.locks.length === 0 &&
        snapshot.dependencies[0].running === false;
      const due = await store.duePipelines(NOW, 10);
      expect(sawTheEnd || due.includes(b)).toBe(true);
    }
  });

  it('do not deadlock under concurrent promotions, waits, wake-ups and archiving', async () => {
    const { store, stores, ids, refOf } = await setUp(['a', 'b', 'c', 'd']);
    const waits = ids.map((_, n) =>
      aWait({ kind: 'dependency', key: `${refOf(n)}/prod`, gate: `g${n}` }),
    );
    for (const id of ids) {
      await writeAgain(store, id, { freightCreated: [freight(1)], waits });
    }
    const errors: unknown[] = [];
    const attempt = (work: Promise<unknown>) =>
      work.catch(error => errors.push(error));
    await Promise.all(
      Array.from({ length: 12 }, async (_, k) => {
        const by = stores[k % REPLICAS];
        const n = k % ids.length;
        for (let round = 0; round < 4; round++) {
          const id = `P${k}-${round}`;
          switch (k % 3) {
            case 0:
              await attempt(
                tryToWrite(
                  by,
                  ids[n],
                  (await by.getPipeline(ids[n]))!.revision,
                  {
                    promotionsCreated: [
                      promotion(ids[n], id, 'prod', freight(1)),
                    ],
                    promotionsUpdated: [
                      { id, phase: 'Running', locks: [`l${n}`, 'database'] },
                      { id, phase: 'Succeeded', finishedAt: at(3) },
                    ],
                  },
                ),
              );
              break;
            case 1:
              await attempt(
                writeAgain(by, ids[n], {
                  waits: round % 2 ? waits : waits.slice(n),
                }),
              );
              break;
            default:
              await attempt(
                round % 2
                  ? by.wakePipelines(NOW)
                  : by.archivePipelines(refOf(n), [], NOW),
              );
          }
        }
      }),
    );
    expect(errors).toEqual([]);
    expect((await store.readSnapshot(ids[0]))?.locks).toEqual([]);
  });
});
