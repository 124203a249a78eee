import { ConflictError, InputError } from '@backstage/errors';
import { Freeze, Policy } from '@promotions/backstage-plugin-promotions-common';
import {
  describeEachDatabase,
  describePostgres,
} from '@promotions/testkit/databases';
import {
  aFreeze,
  aPolicy,
  at,
  storeWithPipeline,
  when,
} from '@promotions/testkit/fixtures';
import { Store } from '../Store';

const NOW = when(0);

describeEachDatabase('policies', databases => {
  const create = async () => Store.create(await databases.create());

  const full = aPolicy({
    description: 'What runs at night.',
    entities: { 'spec.type': 'service' },
    stages: ['dev', 'staging-*'],
    labels: { risk: 'low' },
    autoPromotion: false,
    autoRollback: true,
    rollbackOn: ['deployment', 'health'],
    rollbackGracePeriod: 300_000,
    gates: [{ kind: 'lock', name: 'database', lock: 'database' }],
    position: -3,
    createdBy: 'user:default/ada',
    updatedBy: 'user:default/ben',
    updatedAt: at(5),
  });

  it('are stored unchanged', async () => {
    const store = await create();
    await store.createPolicy(full, NOW);
    await store.createPolicy(aPolicy({ id: 'Y2', name: 'second' }), NOW);
    expect(await store.getPolicy('Y1')).toEqual(full);
    expect(await store.getPolicy('Y2')).toEqual(
      aPolicy({ id: 'Y2', name: 'second' }),
    );
    expect(await store.getPolicy('nobody')).toBeUndefined();
  });

  it('are replaced by ID, clearing omitted fields', async () => {
    const store = await create();
    await store.createPolicy(full, NOW);
    expect(await store.updatePolicy(aPolicy({ name: 'renamed' }), NOW)).toEqual(
      [],
    );
    expect(await store.getPolicy('Y1')).toEqual(aPolicy({ name: 'renamed' }));
  });

  it('have unique names', async () => {
    const store = await create();
    await store.createPolicy(aPolicy(), NOW);
    const second = aPolicy({ id: 'Y2', name: 'second' });
    await store.createPolicy(second, NOW);
    await expect(
      store.createPolicy(aPolicy({ id: 'Y3' }), NOW),
    ).rejects.toThrow(ConflictError);
    await expect(
      store.updatePolicy({ ...second, name: 'automatic' }, NOW),
    ).rejects.toThrow(
      /^Another policy is already named 'automatic'. Choose a different name.$/,
    );
    expect(await store.getPolicy('Y2')).toEqual(second);
  });

  it('are paginated in evaluation order', async () => {
    const store = await create();
    const build = (id: string, position: number, seconds: number) =>
      aPolicy({ id, name: id, position, createdAt: at(seconds) });
    const ordered = [
      build('Y5', -1, 9),
      build('Y3', 0, 1),
      build('Y1', 0, 2),
      build('Y2', 0, 2),
      build('Y4', 7, 0),
    ];
    for (const index of [3, 0, 4, 2, 1]) {
      await store.createPolicy(ordered[index], NOW);
    }
    const seen: Policy[] = [];
    let cursor: string | undefined;
    do {
      const page = await store.listPolicies({ limit: 2, cursor });
      seen.push(...page.items);
      cursor = page.nextCursor;
    } while (cursor);
    expect(seen).toEqual(ordered);
    await expect(
      store.listPolicies({
        limit: 2,
        cursor: Buffer.from('["a"]').toString('base64url'),
      }),
    ).rejects.toThrow(InputError);
  });

  it('are deleted only once', async () => {
    const store = await create();
    await store.createPolicy(aPolicy(), NOW);
    expect(await store.deletePolicy('Y1', NOW)).toEqual([]);
    expect(await store.deletePolicy('Y1', NOW)).toBeUndefined();
    expect(await store.updatePolicy(aPolicy(), NOW)).toBeUndefined();
    expect(await store.getPolicy('Y1')).toBeUndefined();
    await store.createPolicy(aPolicy({ id: 'Y2' }), NOW);
    expect((await store.listPolicies({ limit: 9 })).items).toHaveLength(1);
  });

  it('require a creation time', async () => {
    const store = await create();
    await expect(
      store.createPolicy(aPolicy({ createdAt: undefined }), NOW),
    ).rejects.toThrow(InputError);
  });

  it('are included in every snapshot, like freezes', async () => {
    const { store, id } = await storeWithPipeline(databases);
    const policies = [
      aPolicy({ id: 'Y1', name: 'later', position: 2 }),
      aPolicy({ id: 'Y2', name: 'first', position: 1 }),
    ];
    for (const policy of policies) {
      await store.createPolicy(policy, NOW);
    }
    await store.createFreeze(aFreeze(), NOW);
    const snapshot = (await store.readSnapshot(id))!;
    expect(snapshot.policies).toEqual([...policies].reverse());
    expect(snapshot.allFreezes).toEqual([aFreeze()]);
    await store.deleteFreeze('Z1', NOW);
    expect((await store.readSnapshot(id))!.allFreezes).toEqual([]);
  });
});

describeEachDatabase('freezes', databases => {
  const create = async () => Store.create(await databases.create());

  it('are stored unchanged and replaced by ID', async () => {
    const store = await create();
    const full = aFreeze({
      entities: { kind: 'Component' },
      labels: { risk: 'high' },
      windows: [
        { schedule: '0 17 * * 5', duration: 1000, timeZone: 'Europe/Berlin' },
        { from: at(0) },
      ],
      createdBy: 'user:default/ada',
      updatedBy: 'user:default/ben',
      updatedAt: at(4),
    });
    await store.createFreeze(full, NOW);
    expect(await store.getFreeze('Z1')).toEqual(full);
    await store.updateFreeze(aFreeze({ reason: 'Longer.' }), NOW);
    expect(await store.getFreeze('Z1')).toEqual(aFreeze({ reason: 'Longer.' }));
    expect(await store.getFreeze('nobody')).toBeUndefined();
  });

  it('have unique names, which can be reused after deletion', async () => {
    const store = await create();
    await store.createFreeze(aFreeze(), NOW);
    await expect(
      store.createFreeze(aFreeze({ id: 'Z2' }), NOW),
    ).rejects.toThrow(ConflictError);
    expect(await store.deleteFreeze('Z1', NOW)).toEqual([]);
    expect(await store.deleteFreeze('Z1', NOW)).toBeUndefined();
    await store.createFreeze(aFreeze({ id: 'Z2' }), NOW);
    expect((await store.getFreeze('Z2'))?.name).toBe('holidays');
  });

  it('are not recreated by an update after deletion', async () => {
    const store = await create();
    await store.createFreeze(aFreeze(), NOW);
    await store.deleteFreeze('Z1', NOW);
    const changed = aFreeze({ reason: 'Longer.' });
    expect(await store.updateFreeze(changed, NOW)).toBeUndefined();
    expect(await store.getFreeze('Z1')).toBeUndefined();
  });

  it('are deleted exactly once under concurrent updates and deletes', async () => {
    const store = await create();
    await store.createFreeze(aFreeze(), NOW);
    const [, ...ended] = await Promise.all([
      store.updateFreeze(aFreeze({ reason: 'Longer.' }), NOW),
      store.deleteFreeze('Z1', NOW),
      store.deleteFreeze('Z1', NOW),
    ]);
    expect(ended.filter(woken => woken !== undefined)).toHaveLength(1);
    expect(await store.getFreeze('Z1')).toBeUndefined();
  });

  it('are paginated newest first', async () => {
    const store = await create();
    const build = (id: string, seconds: number) =>
      aFreeze({ id, name: id, createdAt: at(seconds) });
    const ordered = [
      build('Z1', 9),
      build('Z5', 4),
      build('Z4', 4),
      build('Z2', 1),
    ];
    for (const freeze of [...ordered].reverse()) {
      await store.createFreeze(freeze, NOW);
    }
    const seen: Freeze[] = [];
    let cursor: string | undefined;
    do {
      const page = await store.listFreezes({ limit: 3, cursor });
      seen.push(...page.items);
      cursor = page.nextCursor;
    } while (cursor);
    expect(seen).toEqual(ordered);
    await expect(
      store.listFreezes({ limit: 3, cursor: 'nonsense' }),
    ).rejects.toThrow(InputError);
  });
});

describePostgres('policies and freezes', databases => {
  it('throw InputError for values that cannot be stored', async () => {
    const store = await Store.create(await databases.create());
    await expect(
      store.createPolicy(aPolicy({ name: 'a\u0000b' }), NOW),
    ).rejects.toThrow(InputError);
    await expect(
      store.createPolicy(aPolicy({ position: 2 ** 40 }), NOW),
    ).rejects.toThrow(InputError);
    await expect(
      store.createFreeze(aFreeze({ reason: 'a\u0000b' }), NOW),
    ).rejects.toThrow(InputError);
  });

  it('are created only once when concurrent requests use the same name', async () => {
    const first = await databases.create();
    const store = await Store.create(first);
    const results = await Promise.allSettled(
      Array.from({ length: 8 }, (_, n) =>
        store.createPolicy(aPolicy({ id: `Y${n}` }), NOW),
      ),
    );
    expect(results.filter(r => r.status === 'fulfilled')).toHaveLength(1);
    const errors = results.flatMap(result =>
      result.status === 'rejected' ? [result.reason] : [],
    );
    expect(errors.every(error => error instanceof ConflictError)).toBe(true);
  });
});
