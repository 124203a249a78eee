import {
  describeEachDatabase,
  describePostgres,
} from '@promotions/testkit/databases';
import { goodDocument } from '@promotions/testkit/fixtures';
import { ProbeClaim, ProbeRef, Store } from '../Store';

const NOW = new Date('2026-11-21T12:00:00.000Z');
const MINUTE = 60_000;

async function setUp(store: Store) {
  const { id } = await store.savePipelineDocument(goodDocument(), NOW);
  const probe: ProbeRef = {
    pipelineId: id,
    stage: 'dev',
    key: 'stage/dev/Healthy/',
    definition: 'a',
  };
  return probe;
}

/** Claims a single probe. */
async function claim(
  store: Store,
  probe: ProbeRef,
  now: Date,
  holdMs: number,
): Promise<ProbeClaim> {
  const [claimed] = await store.claimProbes([{ ...probe, holdMs }], now);
  return claimed;
}

function expectClaimed(claimed: ProbeClaim): {
  hold: number;
  failures: number;
} {
  if (!('hold' in claimed)) {
    throw new Error(`Not claimed: due in ${claimed.dueInMs} ms.`);
  }
  return claimed;
}

describeEachDatabase('probes', databases => {
  it('are claimed by only one concurrent caller', async () => {
    const { database } = await databases.create();
    const store = await Store.create({ database });
    const probe = await setUp(store);
    const claims = await Promise.all(
      [1, 2, 3, 4].map(() => claim(store, probe, NOW, MINUTE)),
    );
    expect(claims.filter(each => 'hold' in each)).toHaveLength(1);
    const waits = claims.flatMap(each =>
      'dueInMs' in each ? [each.dueInMs] : [],
    );
    expect(Math.min(...waits)).toBeGreaterThan(MINUTE / 2);
    expect(Math.max(...waits)).toBeLessThanOrEqual(MINUTE);
  });

  it('store the settled due time and failure count', async () => {
    const { database } = await databases.create();
    const store = await Store.create({ database });
    const probe = await setUp(store);
    const { hold } = expectClaimed(await claim(store, probe, NOW, MINUTE));
    await store.settleProbes([{ ...probe, hold, failures: 2, inMs: 0 }], NOW);
    expect(expectClaimed(await claim(store, probe, NOW, MINUTE)).failures).toBe(
      2,
    );
    const later = await claim(store, probe, NOW, MINUTE);
    expect('dueInMs' in later).toBe(true);
  });

  it('can be claimed again after the lease expires', async () => {
    const { database } = await databases.create();
    const store = await Store.create({ database });
    const probe = await setUp(store);
    expectClaimed(await claim(store, probe, NOW, 0));
    expect('hold' in (await claim(store, probe, NOW, 0))).toBe(true);
  });

  it('can be made due for a stage, even while in progress', async () => {
    const { database } = await databases.create();
    const store = await Store.create({ database });
    const probe = await setUp(store);
    const { hold } = expectClaimed(await claim(store, probe, NOW, MINUTE));
    await store.makeProbesDue([{ ...probe, stage: 'other' }], NOW);
    expect('hold' in (await claim(store, probe, NOW, MINUTE))).toBe(false);
    await store.makeProbesDue([{ ...probe, stage: 'dev' }], NOW);
    // The probe in progress predates the change, so settling it has no effect.
    await store.settleProbes(
      [{ ...probe, hold, failures: 0, inMs: MINUTE }],
      NOW,
    );
    expectClaimed(await claim(store, probe, NOW, MINUTE));
  });

  it('are due immediately when their definition changes', async () => {
    const { database } = await databases.create();
    const store = await Store.create({ database });
    const probe = await setUp(store);
    const { hold } = expectClaimed(await claim(store, probe, NOW, MINUTE));
    await store.settleProbes(
      [{ ...probe, hold, failures: 3, inMs: MINUTE }],
      NOW,
    );
    const other = { ...probe, definition: 'b' };
    expect(expectClaimed(await claim(store, other, NOW, MINUTE)).failures).toBe(
      0,
    );
  });

  it('are deleted after a day without a claim', async () => {
    const { database, knex } = await databases.create();
    const store = await Store.create({ database });
    const probe = await setUp(store);
    await claim(store, probe, NOW, 0);
    await store.deleteStaleProbes(NOW);
    expect(await knex('probes').pluck('key')).toEqual([probe.key]);
    await knex('probes').update({
      due_at: knex.raw('due_at - cast(? as bigint)', [25 * 60 * MINUTE]),
    });
    await store.deleteStaleProbes(NOW);
    expect(await knex('probes').pluck('key')).toEqual([]);
  });
});

describePostgres('probes on several replicas', databases => {
  it('use the database clock', async () => {
    const first = await databases.create();
    const second = await first.replica();
    const store = await Store.create({ database: first.database });
    const ahead = await Store.create({ database: second.database });
    const probe = await setUp(store);
    expectClaimed(await claim(store, probe, NOW, MINUTE));
    const hourAhead = new Date(Date.now() + 60 * MINUTE);
    expect('hold' in (await claim(ahead, probe, hourAhead, MINUTE))).toBe(
      false,
    );
  });
});
