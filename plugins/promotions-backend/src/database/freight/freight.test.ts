import { ConflictError, InputError } from '@backstage/errors';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { at, freight, storeWithPipeline } from '@promotions/testkit/fixtures';

describeEachDatabase('freight', databases => {
  it('is read back by ID and by alias', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    const created = freight(1, {
      metadata: { risk: 2, notes: ['a'] },
      labels: { team: 'blue' },
    });
    await change({ freightCreated: [created] });
    const expected = {
      ...created,
      status: {
        currentlyIn: {},
        verifiedIn: {},
        clearedFor: {},
        rejections: [],
      },
    };
    expect(await store.getFreight(id, created.id)).toEqual(expected);
    expect(await store.getFreight(id, 'alias-1')).toEqual(expected);
    expect(await store.getFreight(id, 'nobody')).toBeUndefined();
  });

  it('is unchanged when created again', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    await change({ freightCreated: [freight(1)] });
    await change({
      freightCreated: [freight(1, { alias: 'other', createdAt: at(99) })],
    });
    expect(await store.getFreight(id, freight(1).id)).toMatchObject({
      alias: 'alias-1',
      createdAt: at(1),
    });
    expect(await store.countFreight(id)).toBe(1);
  });

  it('rejects a duplicate alias', async () => {
    const { store, id, change, revision } = await storeWithPipeline(databases);
    await change({ freightCreated: [freight(1), freight(2)] });
    const before = await revision();
    await expect(
      change({ freightCreated: [freight(3, { alias: 'alias-1' })] }),
    ).rejects.toThrow(/alias-1/);
    await expect(
      change({ freightUpdated: [{ id: freight(2).id, alias: 'alias-1' }] }),
    ).rejects.toThrow(ConflictError);
    expect(await revision()).toBe(before);
    expect(await store.countFreight(id)).toBe(2);
  });

  it('updates only alias, metadata and labels', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    await change({ freightCreated: [freight(1, { labels: { a: 'b' } })] });
    await change({
      freightUpdated: [{ id: freight(1).id, alias: 'calm-fox' }],
    });
    await change({
      freightUpdated: [{ id: freight(1).id, metadata: { risk: 1 } }],
    });
    expect(await store.getFreight(id, 'calm-fox')).toMatchObject({
      ...freight(1),
      alias: 'calm-fox',
      metadata: { risk: 1 },
      labels: { a: 'b' },
    });
  });

  it('is paginated newest first, with a stable order for equal timestamps', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    await change({
      freightCreated: [1, 2, 3, 4, 5].map(n =>
        freight(n, { createdAt: at(n === 5 ? 5 : 1) }),
      ),
    });
    const first = await store.listFreight(id, { limit: 2 });
    const second = await store.listFreight(id, {
      limit: 2,
      cursor: first.nextCursor,
    });
    const third = await store.listFreight(id, {
      limit: 2,
      cursor: second.nextCursor,
    });
    const aliases = [first, second, third].map(page =>
      page.items.map(f => f.alias),
    );
    expect(aliases).toEqual([
      ['alias-5', 'alias-4'],
      ['alias-3', 'alias-2'],
      ['alias-1'],
    ]);
    expect(third.nextCursor).toBeUndefined();
    expect(
      await store.listFreightIds(id, { limit: 2, cursor: first.nextCursor }),
    ).toEqual({
      items: second.items.map(f => f.id),
      nextCursor: second.nextCursor,
    });
  });

  it('is filtered by origin', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    await change({
      freightCreated: [freight(1), freight(2, { origin: 'config' })],
    });
    const page = await store.listFreight(id, { limit: 10, origin: 'config' });
    expect(page.items.map(f => f.alias)).toEqual(['alias-2']);
  });

  it('is found only by its searchable fields', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    const repository = 'https://git.example.com/app.git';
    const commit = (hash: string, subject: string, author: string) => ({
      kind: 'commit' as const,
      name: 'app',
      repository,
      commit: hash.repeat(20),
      subject,
      author,
    });
    await change({
      freightCreated: [
        freight(1, {
          alias: 'calm-fox',
          artifacts: [
            {
              ...commit('ab', 'Fix 100% of [LOGIN]', 'Zoë Müller'),
              branch: 'release/7',
            },
          ],
        }),
        freight(2, {
          alias: 'bold-owl',
          labels: { Team: 'Payments_EU' },
          artifacts: [
            {
              kind: 'image',
              name: 'web',
              repository: 'r/web',
              tag: 'v2.0.1-RC',
              digest: `sha256:${'cd'.repeat(32)}`,
            },
            { kind: 'chart', name: 'web', repository: 'r/c', version: '7.1.0' },
          ],
        }),
        // The subject was truncated inside a surrogate pair.
        freight(3, {
          alias: 'odd-elk',
          artifacts: [commit('ef', 'Ship it \ud83d', 'ZOË')],
        }),
      ],
    });
    const found = async (search: string) =>
      (await store.listFreight(id, { limit: 10, search })).items
        .map(({ alias }) => alias)
        .sort();
    const expected: Array<[string, string[]]> = [
      ['CALM', ['calm-fox']],
      ['2.0.1-rc', ['bold-owl']],
      ['7.1', ['bold-owl']],
      ['sha256:CDCD', ['bold-owl']],
      ['ABAB', ['calm-fox']],
      ['baba', []],
      ['100% of [login]', ['calm-fox']],
      ['müller', ['calm-fox']],
      ['zoë', ['calm-fox', 'odd-elk']],
      ['team=pay', ['bold-owl']],
      ['payments_eu', ['bold-owl']],
      ['git.example.com', []],
      ['ship it', ['odd-elk']],
      ['web', ['bold-owl']],
      ['r/web', ['bold-owl']],
      ['release/7', ['calm-fox']],
      ['origin:app', ['bold-owl', 'calm-fox', 'odd-elk']],
      [freight(2).id, ['bold-owl']],
      ['müller  login fox', ['calm-fox']],
      ['team=pay 7.1', ['bold-owl']],
      ['zoë it', ['odd-elk']],
      ['müller ship', []],
      [' ', ['bold-owl', 'calm-fox', 'odd-elk']],
      ...['%', '_', '*', '?', '.', '[', ']', '^', '\\', "'"].map(
        (sign): [string, string[]] => [`o${sign}l`, []],
      ),
    ];
    for (const [search, aliases] of expected) {
      expect([search, await found(search)]).toEqual([search, aliases]);
    }
  });

  it('paginates search results in a large pipeline', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    const many = Array.from({ length: 1000 }, (_, n) =>
      freight(n + 1, {
        createdAt: at(n),
        artifacts: [{ kind: 'generic', name: 'app', version: `1.0.${n}` }],
      }),
    );
    await change({ freightCreated: many });
    const query = { limit: 6, search: '1.0.10' };
    const first = await store.listFreight(id, query);
    const second = await store.listFreight(id, {
      ...query,
      cursor: first.nextCursor,
    });
    expect(
      [...first.items, ...second.items].map(
        ({ artifacts }) => Object(artifacts[0]).version,
      ),
    ).toEqual([
      ...[9, 8, 7, 6, 5, 4, 3, 2, 1, 0].map(n => `1.0.10${n}`),
      '1.0.10',
    ]);
    expect(second.nextCursor).toBeUndefined();
  });

  it.each(['', 'x', '%%%', Buffer.from('[1]').toString('base64url')])(
    'rejects the invalid cursor %j',
    async cursor => {
      const { store, id } = await storeWithPipeline(databases);
      await expect(store.listFreight(id, { limit: 1, cursor })).rejects.toThrow(
        InputError,
      );
    },
  );

  it('is scoped to its pipeline', async () => {
    const { store, change } = await storeWithPipeline(databases);
    await change({ freightCreated: [freight(1)] });
    expect(await store.getFreight('elsewhere', freight(1).id)).toBeUndefined();
    expect(await store.countFreight('elsewhere')).toBe(0);
  });

  it('records who cleared or rejected it, and for which stages', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    const of = { freight: freight(1).id };
    await change({
      freightCreated: [freight(1)],
      cleared: [
        { ...of, stage: 'prod', by: 'user:default/ada', at: at(2) },
        { ...of, stage: '__proto__', by: 'user:default/bob', at: at(2) },
      ],
      rejected: [
        { ...of, reason: 'Leaks memory.', by: 'user:default/ada', at: at(3) },
        {
          ...of,
          stage: 'prod',
          reason: 'Not before the fair.',
          by: 'user:default/ada',
          at: at(3),
        },
      ],
    });
    const { status } = (await store.getFreight(id, of.freight))!;
    expect(Object.entries(status.clearedFor)).toEqual(
      expect.arrayContaining([
        ['prod', { by: 'user:default/ada', at: at(2) }],
        ['__proto__', { by: 'user:default/bob', at: at(2) }],
      ]),
    );
    expect(status.rejections).toEqual(
      expect.arrayContaining([
        { reason: 'Leaks memory.', by: 'user:default/ada', at: at(3) },
        {
          stage: 'prod',
          reason: 'Not before the fair.',
          by: 'user:default/ada',
          at: at(3),
        },
      ]),
    );
  });

  it('records who lifted a rejection, and when', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    const of = { freight: freight(1).id };
    const ada = 'user:default/ada';
    const rejected = { ...of, reason: 'Leaks memory.', by: ada, at: at(3) };
    const status = async () => (await store.getFreight(id, of.freight))!.status;
    await change({
      freightCreated: [freight(1)],
      rejected: [rejected, { ...rejected, stage: 'prod' }],
    });
    await change({ rejectionsLifted: [{ ...of, by: ada, at: at(4) }] });
    expect((await status()).rejections).toEqual([
      expect.objectContaining({ stage: 'prod' }),
    ]);
    expect((await status()).liftedRejections).toEqual([{ by: ada, at: at(4) }]);
    const lifted = { ...of, stage: 'prod', by: 'user:default/bob', at: at(5) };
    await change({ rejectionsLifted: [lifted] });
    expect((await status()).rejections).toEqual([]);
    expect((await status()).liftedRejections).toEqual(
      expect.arrayContaining([
        { by: ada, at: at(4) },
        { stage: 'prod', by: 'user:default/bob', at: at(5) },
      ]),
    );
    // There is no rejection left to lift.
    await change({ rejectionsLifted: [{ ...lifted, at: at(6) }] });
    expect((await status()).liftedRejections).toContainEqual(
      expect.objectContaining({ stage: 'prod', at: at(5) }),
    );
    await change({ rejected: [rejected] });
    await change({ rejectionsLifted: [{ ...of, by: ada, at: at(7) }] });
    expect((await status()).liftedRejections).toContainEqual({
      by: ada,
      at: at(7),
    });
    expect((await status()).liftedRejections).toHaveLength(2);
  });

  it('withdraws a clearing for one stage only', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    const of = { freight: freight(1).id };
    const clearing = { ...of, by: 'user:default/ada', at: at(2) };
    await change({
      freightCreated: [freight(1)],
      cleared: ['staging', 'prod'].map(stage => ({ ...clearing, stage })),
    });
    await change({ clearingsWithdrawn: [{ ...of, stage: 'prod' }] });
    const { status } = (await store.getFreight(id, of.freight))!;
    expect(status.clearedFor).toEqual({
      staging: { by: 'user:default/ada', at: at(2) },
    });
  });
});
