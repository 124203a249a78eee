import {
  describeEachDatabase,
  describePostgres,
} from '@promotions/testkit/databases';
import {
  at,
  freight,
  goodDocument,
  promotion,
  StoreWithPipeline,
  storeWithPipeline,
  when,
  writeChanges,
} from '@promotions/testkit/fixtures';
import { TypedTimelineEntry } from '@promotions/backstage-plugin-promotions-common/internal';
import { OutboxEntry, Store } from '../Store';
import { writeOutbox } from './outbox';

const LEASE_MS = 60_000;

/** A time far in the future, also by the database clock. */
const later = () => new Date(Date.now() + 10 * LEASE_MS);

function entry(kind: string, options: { seconds?: number } = {}) {
  return {
    at: at(options.seconds ?? 0),
    kind,
    actor: 'user:default/ada',
    stage: 'dev',
    message: `Told: ${kind}.`,
    data: { policy: 'fast', decision: { verdict: 'Eligible' } },
  };
}

function claim(store: Store, worker = 'a', limit = 100) {
  return store.claimOutbox(worker, new Date(), LEASE_MS, limit);
}

function kinds(entries: OutboxEntry[]) {
  return entries.map(
    ({ kind, entry: timelineEntry }) => timelineEntry?.kind ?? kind,
  );
}

/** Drains the entries that creating the pipeline wrote. */
async function drained(pending: Promise<StoreWithPipeline>) {
  const fixture = await pending;
  const { store } = fixture;
  await store.settleOutbox((await claim(store)).map(({ id }) => id));
  return fixture;
}

describeEachDatabase('the outbox', databases => {
  it('lets a pipeline overtake the quiet entries of others, but not its own', async () => {
    const { store, id, change } = await drained(storeWithPipeline(databases));
    const other = await store.savePipelineDocument(
      { ...goodDocument(), entityRef: 'component:default/other' },
      when(0),
    );
    await store.settleOutbox((await claim(store)).map(each => each.id));
    const wave = [...Array(9).fill(other.id), id].map(pipelineId => ({
      pipelineId,
      entries: [
        { id: 'e', ...entry('document.changed') } as TypedTimelineEntry,
      ],
      isQuiet: true,
    }));
    await store.database.write(tx => writeOutbox(tx, wave, when(0)));
    await change({ timeline: [entry('hold.set')] });

    const claimed = await claim(store, 'a', 3);
    expect(kinds(claimed.filter(each => each.pipelineId === id))).toEqual([
      'document.changed',
      'hold.set',
      'signal',
    ]);
    expect(claimed[0].entityRef).toBe('component:default/other');
  });

  it('delays a quiet entry for a minute, unless its pipeline has another', async () => {
    const { store, id, change } = await drained(storeWithPipeline(databases));
    const entries = [
      { id: 'e', ...entry('document.changed') } as TypedTimelineEntry,
    ];
    const writeQuiet = () =>
      store.database.write(tx =>
        writeOutbox(tx, [{ pipelineId: id, entries, isQuiet: true }], when(0)),
      );
    const sendAt = async (seconds: number) => {
      const claimed = await store.claimOutbox(
        'a',
        when(seconds),
        LEASE_MS,
        100,
      );
      await store.settleOutbox(claimed.map(each => each.id));
      return kinds(claimed);
    };

    await writeQuiet();
    const { oldestOutboxAt } = await store.readLag(when(0));
    expect(oldestOutboxAt).toBe(when(60).toISOString());
    expect(await sendAt(59)).toEqual([]);
    expect(await sendAt(60)).toEqual(['document.changed']);

    await writeQuiet();
    await change({ timeline: [entry('hold.set')] });
    expect(await sendAt(1)).toEqual(['document.changed', 'hold.set', 'signal']);
  });

  it('writes one entry per timeline entry, plus a signal', async () => {
    const { store, id, change } = await drained(storeWithPipeline(databases));

    await change({
      timeline: [entry('freight.created'), entry('hold.set')],
      wakeAt: at(60),
    });

    const claimed = await claim(store);
    expect(kinds(claimed)).toEqual(['freight.created', 'hold.set', 'signal']);
    expect(claimed.every(({ pipelineId }) => pipelineId === id)).toBe(true);
    const { items } = await store.listTimeline(id, { limit: 2 });
    expect(claimed[1]).toMatchObject({
      kind: 'timeline',
      attempts: 1,
      createdAt: at(0),
      entry: {
        id: items[0].id,
        at: at(0),
        actor: 'user:default/ada',
        stage: 'dev',
        message: 'Told: hold.set.',
      },
    });
    // Consumers read the data from the timeline.
    expect(claimed[1].entry?.data).toBeUndefined();
  });

  it('stays empty if the change fails', async () => {
    const { store, id, change, revision } = await drained(
      storeWithPipeline(databases),
    );
    await change({ freightCreated: [freight(1)] });
    await store.settleOutbox((await claim(store)).map(e => e.id));

    await expect(
      writeChanges(
        store,
        id,
        (await revision()) - 1,
        { timeline: [entry('hold.set')] },
        when(1),
      ),
    ).rejects.toThrow('changed concurrently');
    await expect(
      change({
        timeline: [entry('freight.created')],
        freightCreated: [freight(2, { alias: 'alias-1' })],
      }),
    ).rejects.toThrow('alias');

    expect(await claim(store)).toEqual([]);
  });

  it('publishes document changes', async () => {
    const { store } = await storeWithPipeline(databases);
    const first = await claim(store);
    expect(kinds(first)).toEqual(['document.changed', 'signal']);
    await store.settleOutbox(first.map(({ id }) => id));

    await store.savePipelineDocument(goodDocument(), when(5));
    expect(await claim(store)).toEqual([]);

    await store.archivePipelines(goodDocument().entityRef, [], when(6));
    expect(kinds(await claim(store))).toEqual(['pipeline.archived', 'signal']);
  });

  it('leases an entry to one worker until the lease expires', async () => {
    const { store, change } = await drained(storeWithPipeline(databases));
    await change({ timeline: [entry('hold.set')] });

    const leased = await store.claimOutbox('a', new Date(), 0, 100);
    expect(leased).toHaveLength(2);
    // Let the lease expire on either clock.
    await new Promise(resolve => setTimeout(resolve, 5));
    const taken = await claim(store, 'b');
    expect(taken.map(({ id }) => id)).toEqual(leased.map(({ id }) => id));
    expect(taken.map(({ attempts }) => attempts)).toEqual([2, 2]);
    expect(await claim(store, 'a')).toEqual([]);
  });

  it('deletes settled entries', async () => {
    const { store, change } = await drained(storeWithPipeline(databases));
    await change({ timeline: [entry('hold.set')] });
    const claimed = await store.claimOutbox('a', new Date(), 0, 100);

    await store.settleOutbox(claimed.map(({ id }) => id));

    await new Promise(resolve => setTimeout(resolve, 5));
    expect(await claim(store)).toEqual([]);
  });

  it('blocks newer entries only while an older one of the same kind is leased or deferred', async () => {
    const { store, change } = await drained(storeWithPipeline(databases));
    await change({ timeline: [entry('one')] });
    const [one, signal] = await claim(store);
    await change({ timeline: [entry('two')] }, 1);
    expect(await claim(store)).toEqual([]);

    await store.settleOutbox([signal.id]);
    expect(kinds(await claim(store))).toEqual(['signal']);

    await store.deferOutbox([one.id], new Date(), 0);
    await new Promise(resolve => setTimeout(resolve, 5));
    expect(kinds(await claim(store))).toEqual(['one', 'two']);
  });

  it('does not block other pipelines', async () => {
    const { store, change } = await drained(storeWithPipeline(databases));
    await change({ timeline: [entry('one')] });
    await claim(store);
    const other = await store.savePipelineDocument(
      goodDocument({ entityRef: 'component:default/other' }),
      when(1),
    );

    const claimed = await claim(store);
    expect(new Set(claimed.map(e => e.pipelineId))).toEqual(
      new Set([other.id]),
    );
  });

  it('does not block entries behind a retried notification', async () => {
    const { store, change } = await drained(storeWithPipeline(databases));
    await change({ timeline: [entry('one')] });
    const [one, signal] = await claim(store);
    await store.settleOutbox([signal.id]);
    await store.deferOutbox([one.id], new Date(), LEASE_MS, 'notification');

    await change({ timeline: [entry('two')] }, 1);
    expect(kinds(await claim(store))).toEqual(['two', 'signal']);

    await store.deferOutbox([one.id], new Date(), 0);
    await new Promise(resolve => setTimeout(resolve, 5));
    expect(await claim(store)).toMatchObject([
      { id: one.id, kind: 'notification', entry: { kind: 'one' } },
    ]);
  });

  it('returns the oldest entries first, up to the limit', async () => {
    const { store, change } = await drained(storeWithPipeline(databases));
    const many = Array.from({ length: 250 }, (_, n) => entry(`n${n}`));
    await change({ timeline: many });

    const first = await claim(store, 'a', 120);
    expect(kinds(first)).toEqual(many.slice(0, 120).map(e => e.kind));
    await store.settleOutbox(first.map(({ id }) => id));
    expect(kinds(await claim(store, 'a', 1000))).toEqual([
      ...many.slice(120).map(e => e.kind),
      'signal',
    ]);
  });

  it('deletes entries with their pipeline', async () => {
    const { database, store, id, change } = await storeWithPipeline(databases);
    await change({
      freightCreated: [freight(1)],
      promotionsCreated: [promotion(id, 'p1', 'dev', freight(1))],
      timeline: [entry('promotion.created')],
    });

    await database.knex('pipelines').where({ id }).delete();

    expect(await store.claimOutbox('a', later(), LEASE_MS, 10)).toEqual([]);
  });
});

describePostgres('the outbox on several replicas', databases => {
  it('delivers each entry once, in order within a pipeline', async () => {
    const { database, store, change } = await drained(
      storeWithPipeline(databases),
    );
    const replica = await Store.create(await database.replica());
    const many = Array.from({ length: 60 }, (_, n) =>
      entry(`n${String(n).padStart(2, '0')}`),
    );
    await change({ timeline: many });

    const sent: string[] = [];
    const send = async (from: Store, worker: string) => {
      for (let idle = 0; idle < 20;) {
        const claimed = await claim(from, worker, 7);
        idle = claimed.length === 0 ? idle + 1 : 0;
        sent.push(...kinds(claimed));
        await from.settleOutbox(claimed.map(({ id }) => id));
      }
    };
    await Promise.all([
      send(store, 'a'),
      send(replica, 'b'),
      send(replica, 'c'),
    ]);

    expect(sent.filter(kind => kind !== 'signal')).toEqual(
      many.map(({ kind }) => kind),
    );
  });
});
