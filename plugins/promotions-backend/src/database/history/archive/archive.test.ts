import { PromotionPhase } from '@promotions/backstage-plugin-promotions-common';
import {
  describeEachDatabase,
  describePostgres,
} from '@promotions/testkit/databases';
import {
  insertEvents,
  at,
  condition,
  freight,
  goodDocument,
  TestChanges,
  pendingEvent,
  promotion,
  run,
  step,
  storeWithPipeline,
  StoreWithPipeline,
  task,
  when,
  writeChanges,
} from '@promotions/testkit/fixtures';
import { Store } from '../../Store';

/** A time after all fixtures. */
const LATE = 10_000;

function archive(
  store: Store,
  options: Partial<Parameters<Store['archiveHistory']>[0]> = {},
) {
  return store.archiveHistory({
    before: at(LATE),
    keep: 1,
    limit: 1_000,
    now: when(LATE),
    ...options,
  });
}

async function remainingPromotions(store: Store, id: string) {
  const { items } = await store.listPromotions({ pipelineId: id, limit: 100 });
  return items.map(p => p.id).sort();
}

async function archived(store: Store, id: string) {
  const { items } = await store.listArchive(id, { limit: 1_000 });
  return items.map(({ kind, id: of }) => `${kind} ${of}`).sort();
}

/** Creates a promotion that starts and finishes at the given second. */
async function finishPromotion(
  { change, id }: StoreWithPipeline,
  seconds: number,
  options: {
    of?: number;
    stage?: string;
    phase?: PromotionPhase;
    rollbackOf?: string;
    name?: string;
  } = {},
) {
  const { of = 1, stage = 'dev', phase = 'Succeeded', rollbackOf } = options;
  const name = options.name ?? `P${String(seconds).padStart(4, '0')}`;
  await change(
    {
      promotionsCreated: [
        promotion(id, name, stage, freight(of), {
          createdAt: at(seconds),
          ...(rollbackOf !== undefined && { rollbackOf }),
        }),
      ],
    },
    seconds,
  );
  await change(
    {
      promotionsUpdated: [
        { id: name, phase: 'Running', startedAt: at(seconds) },
      ],
    },
    seconds,
  );
  await change(
    { promotionsUpdated: [{ id: name, phase, finishedAt: at(seconds) }] },
    seconds,
  );
  return name;
}

async function setUp(databases: Parameters<typeof storeWithPipeline>[0]) {
  const fixture = await storeWithPipeline(databases);
  await fixture.change({
    freightCreated: [freight(1), freight(2), freight(3)],
  });
  return fixture;
}

describeEachDatabase('history', databases => {
  describe('of promotions', () => {
    it('is archived with its steps and logs', async () => {
      const fixture = await setUp(databases);
      const { store, id } = fixture;
      const old = await finishPromotion(fixture, 1);
      await finishPromotion(fixture, 2);
      const line = {
        step: 0,
        attempt: 1,
        at: at(1),
        level: 'info' as const,
        message: 'Cloned.',
      };
      await store.appendLog({ kind: 'promotion', id: old }, [line]);
      const before = await store.getPromotion(old);

      expect(await archive(store)).toMatchObject({ moved: 1 });

      expect(await store.getPromotion(old)).toBeUndefined();
      expect(
        (await store.listLog({ kind: 'promotion', id: old }, { limit: 10 }))
          .items,
      ).toEqual([]);
      const { items } = await store.listArchive(id, { limit: 10 });
      expect(items).toEqual([
        {
          id: old,
          kind: 'promotion',
          stage: 'dev',
          at: at(1),
          record: {
            promotion: before?.promotion,
            steps: before?.steps,
            log: [expect.objectContaining(line)],
          },
        },
      ]);
    });

    it('keeps recent promotions and the newest of each stage', async () => {
      const fixture = await setUp(databases);
      const { store, id } = fixture;
      for (const seconds of [1, 2, 3, 4]) {
        await finishPromotion(fixture, seconds);
      }
      await finishPromotion(fixture, 1, { stage: 'prod', name: 'PROD' });

      expect(await archive(store, { before: at(2) })).toEqual({ moved: 1 });
      expect(await archive(store, { keep: 2 })).toEqual({ moved: 1 });

      expect(await remainingPromotions(store, id)).toEqual([
        'P0003',
        'P0004',
        'PROD',
      ]);
    });

    it('keeps promotions that are pending, running or finished last', async () => {
      const fixture = await setUp(databases);
      const { store, id, change } = fixture;
      await finishPromotion(fixture, 9, { name: 'P0001' });
      await finishPromotion(fixture, 2);
      await finishPromotion(fixture, 3);
      await change({
        promotionsCreated: [
          promotion(id, 'P0000', 'dev', freight(2)),
          promotion(id, 'P0005', 'staging', freight(1)),
        ],
        promotionsUpdated: [{ id: 'P0005', phase: 'Running' }],
      });

      await archive(store);
      await archive(store);

      // The first one finished last, so other pipelines read it.
      expect(await remainingPromotions(store, id)).toEqual([
        'P0000',
        'P0001',
        'P0002',
        'P0003',
        'P0005',
      ]);
    });

    it('keeps failures and rollbacks that decisions depend on', async () => {
      const fixture = await setUp(databases);
      const { store, id } = fixture;
      await finishPromotion(fixture, 1, { of: 2, phase: 'Failed' });
      await finishPromotion(fixture, 2, { of: 3, rollbackOf: freight(2).id });
      await finishPromotion(fixture, 3);
      await finishPromotion(fixture, 4);
      const before = await store.readSnapshot(id);

      await archive(store);
      const after = await store.readSnapshot(id);

      expect(await remainingPromotions(store, id)).toEqual([
        'P0001',
        'P0002',
        'P0004',
      ]);
      expect(after?.promotions).toEqual(before?.promotions);
    });

    it('is archived oldest first, so that an old failure never appears to be the latest', async () => {
      const fixture = await setUp(databases);
      const { store, id } = fixture;
      await finishPromotion(fixture, 1, { of: 2, phase: 'Failed' });
      await finishPromotion(fixture, 2, { of: 2 });
      await finishPromotion(fixture, 3);

      const newest = async () =>
        (await store.readSnapshot(id))?.promotions.find(p =>
          p.freight.includes(freight(2).id),
        )?.phase;
      expect(await newest()).toBe('Succeeded');
      expect(await archive(store)).toEqual({ moved: 1 });
      expect(await newest()).toBe('Succeeded');
      expect(await archive(store)).toEqual({ moved: 1 });
      expect(await newest()).toBeUndefined();
      expect(await archive(store)).toEqual({ moved: 0 });
    });

    it('keeps promotions that a current stay or a run references', async () => {
      const fixture = await setUp(databases);
      const { store, id, change } = fixture;
      const current = await finishPromotion(fixture, 1);
      const named = await finishPromotion(fixture, 2, { of: 2 });
      await finishPromotion(fixture, 3, { of: 3 });
      await change({
        entered: [
          {
            stage: 'dev',
            origin: 'app',
            freight: freight(1).id,
            since: at(1),
            promotionId: current,
          },
        ],
        runs: [
          run('R1', {
            stage: 'dev',
            freight: freight(2).id,
            promotionId: named,
            state: 'Failed',
            startedAt: at(2),
            finishedAt: at(3),
          }),
        ],
      });

      await archive(store);

      expect(await remainingPromotions(store, id)).toEqual([
        current,
        named,
        'P0003',
      ]);
    });
  });

  describe('of stage runs', () => {
    const finishedRun = (name: string, seconds: number, options = {}) =>
      run(name, {
        stage: 'dev',
        freight: freight(1).id,
        state: 'Succeeded',
        startedAt: at(seconds),
        finishedAt: at(seconds + 1),
        ...options,
      });

    it('is archived with its tasks, steps and logs', async () => {
      const { store, id, change } = await setUp(databases);
      const old = finishedRun('R1', 1, {
        state: 'Progressing',
        finishedAt: undefined,
      });
      await change({
        runs: [old],
        tasksCreated: [{ ...task('T1', old), steps: [step(0)] }],
      });
      await store.appendLog({ kind: 'task', id: 'T1' }, [
        { step: 0, attempt: 1, at: at(1), level: 'info', message: 'Smoke.' },
      ]);
      await change({
        tasksUpdated: [{ id: 'T1', state: 'Succeeded', finishedAt: at(2) }],
        runs: [finishedRun('R1', 1), finishedRun('R2', 5)],
      });

      expect(await archive(store)).toEqual({ moved: 1 });

      expect(await store.getRun('R1')).toBeUndefined();
      expect(await store.getTask('T1')).toBeUndefined();
      const { items } = await store.listArchive(id, { kind: 'run', limit: 9 });
      expect(items).toMatchObject([
        {
          id: 'R1',
          stage: 'dev',
          record: {
            run: { id: 'R1', state: 'Succeeded' },
            tasks: [
              {
                id: 'T1',
                state: 'Succeeded',
                steps: [{ id: 'step-1' }],
                log: [{ message: 'Smoke.' }],
              },
            ],
          },
        },
      ]);
    });

    it("is archived together with the run's promotion", async () => {
      const fixture = await setUp(databases);
      const { store, id, change } = fixture;
      const promotionId = await finishPromotion(fixture, 1);
      await finishPromotion(fixture, 5, { of: 2 });
      await change({
        runs: [finishedRun('R1', 1, { promotionId }), finishedRun('R2', 5)],
      });

      expect(await archive(store)).toEqual({ moved: 2 });

      expect(await archived(store, id)).toEqual(['promotion P0001', 'run R1']);
    });

    it('keeps the runs that decisions need', async () => {
      const { store, id, change } = await setUp(databases);
      await change({
        entered: [
          {
            stage: 'dev',
            origin: 'app',
            freight: freight(3).id,
            since: at(1),
          },
        ],
        runs: [
          finishedRun('CURRENT', 1, { freight: freight(3).id }),
          finishedRun('FAILED', 2, { freight: freight(2).id, state: 'Failed' }),
          finishedRun('WARNED', 3, { promotionTasks: 'Failed' }),
          finishedRun('MENDED', 4),
          finishedRun('SUPERSEDED', 5, { state: 'Superseded' }),
          finishedRun('OPEN', 6, {
            state: 'Progressing',
            finishedAt: undefined,
          }),
          finishedRun('NEWEST', 7),
        ],
      });
      const before = await store.readSnapshot(id);

      for (let n = 0; n < 5; n++) {
        await archive(store);
        expect((await store.readSnapshot(id))?.runs).toEqual(before?.runs);
      }

      expect(await archived(store, id)).toEqual([
        'run MENDED',
        'run SUPERSEDED',
        'run WARNED',
      ]);
    });
  });

  it('keeps the newest timeline entries of each stage, and those without a stage', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    const entry = (kind: string, stage?: string) => ({
      at: at(1),
      kind,
      actor: 'promotions',
      stage,
      message: `${kind}.`,
      data: { n: 1 },
    });
    await change({
      timeline: [
        entry('a', 'dev'),
        entry('b', 'prod'),
        entry('c', 'dev'),
        entry('d'),
        entry('e', 'dev'),
        entry('f'),
      ],
    });

    expect(await archive(store, { keep: 2 })).toEqual({ moved: 2 });

    const { items } = await store.listTimeline(id, { limit: 10 });
    expect(items.map(({ kind }) => kind)).toEqual(['f', 'e', 'd', 'c', 'b']);
    const page = await store.listArchive(id, { limit: 10 });
    expect(page.items.map(({ record }) => record.kind).sort()).toEqual([
      'a',
      'document.changed',
    ]);
    expect(page.items.find(({ stage }) => stage === 'dev')).toMatchObject({
      kind: 'timeline',
      at: at(1),
      record: { actor: 'promotions', message: 'a.', data: { n: 1 } },
    });
  });

  it('keeps the newest transitions of each condition', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    for (const [seconds, status] of ['True', 'False', 'True'].entries()) {
      await change({
        conditions: [
          condition({ status, lastTransitionAt: at(seconds) }),
          condition({ type: 'Tested', lastTransitionAt: at(0) }),
        ],
      });
    }

    expect(await archive(store, { keep: 2 })).toEqual({ moved: 1 });

    const { items } = await store.listArchive(id, { limit: 10 });
    expect(items).toMatchObject([
      {
        kind: 'transition',
        stage: 'dev',
        record: { type: 'Healthy', to: 'True' },
      },
    ]);
    expect(
      (
        await store.listConditionTransitions(id, {
          stage: 'dev',
          type: 'Healthy',
          limit: 10,
        })
      ).items,
    ).toHaveLength(2);
  });

  it('archives only processed deployment events', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    const event = (n: number) => pendingEvent(id, n);
    await insertEvents(store, [event(1), event(2), event(3)], when(3));
    const settled = (n: number) => ({
      sender: event(n).sender,
      id: event(n).id,
      message: 'Deployed.',
    });
    await change({ eventsSettled: [settled(1), settled(3)] });

    expect(await archive(store)).toEqual({ moved: 1 });

    expect(await store.listArchive(id, { limit: 10 })).toMatchObject({
      items: [{ kind: 'event', record: { id: 'e-1', outcome: 'Deployed.' } }],
    });
    // The unprocessed event and the newest one are still deduplicated.
    expect(await insertEvents(store, [event(2), event(3)], when(9))).toEqual([
      false,
      false,
    ]);
  });

  it('is archived in limited batches, pipeline by pipeline', async () => {
    const { store, change } = await storeWithPipeline(databases);
    const other = await store.savePipelineDocument(
      goodDocument({ entityRef: 'component:default/other' }),
      when(1),
    );
    const entries = (count: number) => ({
      timeline: Array.from({ length: count }, (_, n) => ({
        at: at(1),
        kind: `k${n}`,
        actor: 'promotions',
        message: 'Told.',
      })),
    });
    await change(entries(5));
    await writeChanges(store, other.id, other.revision, entries(3), when(2));

    let moved = 0;
    let next: string | undefined;
    let calls = 0;
    do {
      const result = await archive(store, { limit: 2, after: next });
      expect(result.moved).toBeLessThanOrEqual(2);
      moved += result.moved;
      next = result.next;
      calls++;
    } while (next !== undefined);

    expect(moved).toBe(5 + 3);
    expect(calls).toBeLessThan(10);
  });

  it('is paginated newest first and filtered by stage', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    const entry = (seconds: number, stage?: string) => ({
      at: at(seconds),
      kind: `k${seconds}`,
      actor: 'promotions',
      stage,
      message: 'Told.',
    });
    await change({
      timeline: [
        entry(1, 'dev'),
        entry(2, 'prod'),
        entry(3, 'dev'),
        entry(4),
        entry(5, 'dev'),
        entry(6, 'prod'),
        entry(7),
      ],
    });
    await archive(store);

    const seen: unknown[] = [];
    let cursor: string | undefined;
    do {
      const page = await store.listArchive(id, {
        stages: ['dev'],
        limit: 2,
        cursor,
      });
      seen.push(...page.items.map(({ record }) => record.kind));
      cursor = page.nextCursor;
    } while (cursor);

    expect(seen).toEqual(['k4', 'k3', 'k1', 'document.changed']);
    expect(
      (await store.listArchive(id, { kind: 'run', limit: 1 })).items,
    ).toEqual([]);
  });

  it('omits deployment events when filtered by stage', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    const event = pendingEvent(id, 1);
    await insertEvents(store, [event, pendingEvent(id, 2)], when(2));
    await change({
      eventsSettled: [
        {
          sender: event.sender,
          id: event.id,
          message: 'young-otter in prod/eu: Failed.',
        },
      ],
    });
    await archive(store);
    const kinds = async (stages?: string[]) =>
      (await store.listArchive(id, { stages, limit: 10 })).items
        .map(({ kind }) => kind)
        .filter(kind => kind === 'event');
    expect(await kinds()).toEqual(['event']);
    expect(await kinds(['dev'])).toEqual([]);
  });

  it('limits the size of a page in bytes', async () => {
    const fixture = await setUp(databases);
    const { store, id } = fixture;
    const names: string[] = [];
    for (let seconds = 1; seconds <= 4; seconds++) {
      names.unshift(await finishPromotion(fixture, seconds));
    }
    const old = names.slice(1);
    for (const name of old) {
      await store.appendLog(
        { kind: 'promotion', id: name },
        Array.from({ length: 400 }, () => ({
          step: 0,
          attempt: 1,
          at: at(5),
          level: 'info' as const,
          message: 'x'.repeat(8_000),
        })),
      );
    }
    // Each call archives one promotion per stage and freight.
    while ((await archive(store)).moved > 0);
    const pages: string[][] = [];
    let cursor: string | undefined;
    do {
      const page = await store.listArchive(id, {
        kind: 'promotion',
        limit: 10,
        cursor,
      });
      pages.push(page.items.map(item => item.id));
      cursor = page.nextCursor;
    } while (cursor);
    expect(pages).toEqual(old.map(name => [name]));
  });

  it('can be deleted permanently', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    const entry = (seconds: number): TestChanges => ({
      timeline: [
        {
          at: at(seconds),
          kind: `k${seconds}`,
          actor: 'promotions',
          message: 'Told.',
        },
      ],
    });
    for (const seconds of [1, 2, 3, 4]) {
      await change(entry(seconds));
    }
    await archive(store);

    expect(await store.deleteArchived(at(3), 2)).toBe(2);
    expect(await store.deleteArchived(at(3), 2)).toBe(1);
    expect(await store.deleteArchived(at(3), 2)).toBe(0);

    const { items } = await store.listArchive(id, { limit: 10 });
    expect(items.map(({ record }) => record.kind)).toEqual(['k3']);
  });
});

describePostgres('history on several replicas', databases => {
  it('is archived exactly once while the pipeline changes', async () => {
    const fixture = await setUp(databases);
    const { store, id } = fixture;
    for (let n = 1; n <= 20; n++) {
      await finishPromotion(fixture, n, { of: (n % 3) + 1 });
    }
    const replicas = [
      store,
      await Store.create(await fixture.database.replica()),
      await Store.create(await fixture.database.replica()),
    ];

    const results = await Promise.all([
      ...replicas.map(async replica => {
        let moved = 0;
        for (let n = 0; n < 20; n++) {
          moved += (await archive(replica, { limit: 3 })).moved;
        }
        return moved;
      }),
      (async () => {
        for (let n = 101; n <= 110; n++) {
          await finishPromotion(fixture, n);
        }
        return 0;
      })(),
    ]);
    while ((await archive(store)).moved > 0);

    const archivedKeys = await archived(store, id);
    const remaining = await remainingPromotions(store, id);
    const promotions = archivedKeys.filter(name =>
      name.startsWith('promotion'),
    );
    expect(results.reduce((a, b) => a + b)).toBeLessThanOrEqual(
      archivedKeys.length,
    );
    expect(promotions.length + remaining.length).toBe(30);
    expect(remaining).toEqual(['P0110']);
  });
});
