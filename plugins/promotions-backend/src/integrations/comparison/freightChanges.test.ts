import { mockServices } from '@backstage/backend-test-utils';
import {
  Freight,
  repositoryLinks,
} from '@promotions/backstage-plugin-promotions-common';
import {
  CommitHistory,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { ADA, createTestApi, TestApi } from '@promotions/testkit/api';
import { describeSqlite } from '@promotions/testkit/databases';
import { outboundTo } from '@promotions/testkit/engine';
import { Comparer } from './Comparer';
import { freightChanges } from './freightChanges';

const REPOSITORY = 'https://github.com/example/shop.git';
const [OLD, NEW] = ['a'.repeat(40), 'b'.repeat(40)];
const ada = { ref: ADA, kind: 'person' } as const;
const page = repositoryLinks('github', REPOSITORY)!;

describeSqlite('freightChanges', databases => {
  let api: TestApi;
  beforeEach(async () => {
    api = await createTestApi(await databases.create());
  });

  const createFreight = async (
    ...artifacts: Parameters<TestApi['engine']['createFreight']>[1]['artifacts']
  ): Promise<Freight> => {
    const { freight } = await api.engine.createFreight(
      api.id,
      { artifacts },
      ada,
    );
    return freight;
  };
  const commit = (hash: string, repository = REPOSITORY) => ({
    kind: 'commit' as const,
    repository,
    commit: hash,
  });
  const image = (tag: string) => ({
    kind: 'image' as const,
    repository: 'ghcr.io/example/web',
    tag,
  });

  /** Returns the changes of `second` while the stage runs `first`. */
  const answer = async (
    first: Freight,
    second: Freight,
    compare?: CommitHistory['compare'],
  ) => {
    await api.engine.createPromotion(
      api.id,
      { stage: 'dev', freight: first.id },
      ada,
    );
    await api.finish(api.id, 'dev');
    const comparer = new Comparer({
      histories: () => [{ held: async () => [], compare }],
      outboundFor: () => outboundTo(),
      timeoutMs: 1_000,
      maxWaitMs: 100,
      logger: mockServices.logger.mock(),
    });
    return freightChanges(
      { access: api.access, comparer, forgeOf: () => 'github' },
      api.id,
      { stage: 'dev', freight: second.alias },
    );
  };

  const between = async (...args: Parameters<typeof answer>) =>
    (await answer(...args)).repositories;

  it('returns versions and links if no module can compare commits', async () => {
    expect(
      await between(
        await createFreight(commit(OLD)),
        await createFreight(commit(NEW)),
      ),
    ).toEqual([
      {
        artifact: 'shop',
        repository: REPOSITORY,
        url: page.url,
        from: OLD,
        to: NEW,
        compareUrl: page.compare(OLD, NEW),
        direction: 'unknown',
        commits: [],
        more: 0,
        message:
          'Commits are unavailable: the git module is not installed. Ask an administrator to install it.',
      },
    ]);
  });

  it('reports a missing commit only if the freight has none', async () => {
    const alone = await between(
      await createFreight(image('1')),
      await createFreight(image('2')),
    );
    expect(alone).toMatchObject([
      {
        from: '1',
        to: '2',
        message: expect.stringMatching(/this version has no commit/),
      },
    ]);

    const [, beside] = await between(
      await createFreight(commit(OLD), image('3')),
      await createFreight(commit(OLD), image('4')),
    );
    expect(beside).toEqual({
      artifact: 'web',
      repository: 'ghcr.io/example/web',
      from: '3',
      to: '4',
      direction: 'unknown',
      commits: [],
      more: 0,
    });
  });

  it('reports the commits that will be reverted', async () => {
    const [changes] = await between(
      await createFreight(commit(OLD)),
      await createFreight(commit(NEW)),
      async () => ({ direction: 'diverged', commits: [], more: 0, lost: 2 }),
    );

    expect(changes).toMatchObject({
      direction: 'diverged',
      message: 'Also reverts 2 commits of the previous version.',
    });
  });

  it('does not compare commits of different repositories', async () => {
    const other = 'https://github.com/example/other/shop.git';
    const [changes] = await between(
      await createFreight(commit(OLD, other)),
      await createFreight(commit(NEW)),
    );

    expect(changes.message).toMatch(/comes from another repository/);
    expect(changes.compareUrl).toBeUndefined();
  });

  it.each<[string, CommitHistory['compare'], string, true | undefined]>([
    [
      'no grant covers the repository',
      async () => {
        throw new TerminalError('No grant covers it.');
      },
      'No grant covers it.',
      undefined,
    ],
    [
      'an internal error occurs',
      async () => {
        throw new Error('connect ECONNREFUSED 10.0.0.7:443');
      },
      'Failed to read the commits. Try again later.',
      undefined,
    ],
    [
      'the comparison is slow',
      () => new Promise(() => {}),
      'The commits are still loading. Try again in a minute.',
      true,
    ],
  ])('returns a message if %s', async (_, compare, message, unfinished) => {
    const changes = await answer(
      await createFreight(commit(OLD)),
      await createFreight(commit(NEW)),
      compare,
    );

    expect(changes.repositories).toMatchObject([
      { from: OLD, to: NEW, message },
    ]);
    expect(changes.unfinished).toBe(unfinished);
  });
});
