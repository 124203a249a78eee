import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import { DeployedSource } from '@promotions/backstage-plugin-promotions-node';
import { describeSqlite } from '@promotions/testkit/databases';
import {
  at,
  freight,
  pipeline,
  stage,
  storeWithPipeline,
} from '@promotions/testkit/fixtures';
import { emptyFreightStatus } from '../../planner/pass/state/stays';
import { lookupKey } from '../../planner/pass/deployments/resolveRevision';
import { SeenRevisions } from '../../database/Store';
import { RevisionMatcher } from './RevisionMatcher';
import { EngineSnapshot } from '../../engine/administration/rules';

const [OURS, NEXT, LATER, OTHER, QUICK] = [...'abcde'].map(digit =>
  digit.repeat(40),
);
const repository = 'https://git.example.com/shop/deploy.git';
const version = (n: number) =>
  freight(n, {
    artifacts: [{ kind: 'generic', name: 'shop', version: `${n}.0.0` }],
  });
const [first, second] = [1, 2].map(version);
const minute = (n: number) =>
  new Date(Date.parse(at(0)) + n * 60_000).toISOString();
const pushed = (revision: string, { id }: { id: string }) => ({
  promotionId: id,
  stage: 'dev',
  freight: id,
  revision,
  repository,
});

describeSqlite('RevisionMatcher', databases => {
  /** The stage runs 1.0.0. The promotion of 2.0.0 pushed a commit and failed. */
  async function setUp(more: Partial<PipelineSnapshot> = {}, minutes = 0) {
    const { store, id } = await storeWithPipeline(databases);
    const snapshot = {
      ...(await store.readSnapshot(id)),
      freight: [second, first],
      current: [
        { stage: 'dev', origin: first.origin, freight: first.id, since: at(0) },
      ],
      left: [pushed(NEXT, second), pushed(OURS, first)],
      ...more,
    } as EngineSnapshot;
    const searched: string[] = [];
    const matcher = new RevisionMatcher({
      query: async (_id, query) => query(snapshot),
      commits: {
        async read(unread, [lookup]) {
          if (lookup.commit !== QUICK) {
            searched.push(lookup.commit);
            return unread;
          }
          const readings = { [lookupKey(lookup)]: { contains: [OURS] } };
          return { ...unread, readings };
        },
        hasFailed: () => true,
      },
      now: () => new Date(minute(minutes)),
    });
    const place = { pipelineId: id, stage: 'dev', target: 'dev' };
    return {
      searched,
      matcher,
      place,
      select: (sources: DeployedSource[], revisions = ['any']) =>
        matcher
          .select(place, { phase: 'Succeeded', sources, revisions })
          .then(all => all.map(({ revision }) => revision)),
      isCurrent: (revision: string) =>
        matcher.isCurrent(place, [{ revision }], 1),
      isOverdue: (revision: string, receivedAt: string) =>
        matcher.isOverdue(place, {
          revision,
          phase: 'Succeeded',
          at: receivedAt,
          receivedAt,
        }),
    };
  }
  const sources = (...all: string[]) => all.map(revision => ({ revision }));

  it('prefers the pushed commit to a chart with the version of some freight', async () => {
    const { select } = await setUp();
    expect(await select(sources('2.0.0', OURS))).toEqual([OURS]);
    expect(await select(sources('2.0.0', LATER))).toEqual([LATER]);
  });

  it.each([
    ['has missed the grace period', '2.0.0', -5, 10, true],
    ['is within the grace period', '2.0.0', -5, 9, false],
    ['reported during the promotion', OURS, -1, 60, false],
    ['has reported drift since', '2.0.0', 1, 60, false],
  ])('checks whether a sender that %s is overdue', async (...row) => {
    const [, revision, reported, now, expected] = row;
    const { isOverdue } = await setUp({}, now);
    expect(await isOverdue(revision, minute(reported))).toBe(expected);
  });

  describe('in an external stage', () => {
    const image = (tag: string) => `registry.example.com/shop:${tag}`;
    const built = [2, 1].map(n => ({
      ...freight(n, {
        artifacts: [
          {
            kind: 'image',
            name: 'shop',
            repository: 'registry.example.com/shop',
            tag: `${n}.0.0`,
          },
        ],
      }),
      status: emptyFreightStatus(),
    }));
    async function report(seen: Partial<SeenRevisions>) {
      const { matcher, place } = await setUp({
        pipeline: pipeline({
          stages: [{ ...stage('dev'), external: { steps: [] } }],
        }),
        freight: built,
        current: [
          { stage: 'dev', origin: 'app', freight: built[1].id, since: at(0) },
        ],
      });
      return matcher.select(place, {
        phase: 'Succeeded',
        revisions: [LATER],
        ...seen,
      });
    }
    const synced = (tag: string) => ({
      givenImages: [image(tag), 'registry.example.com/proxy:7'],
      workloads: { applied: [image(tag)], isOutOfSync: false, isBehind: false },
    });

    it.each(['Started', 'Failed'] as const)(
      'names a sync that has %s by the image that it applied',
      async phase => {
        expect(await report({ ...synced('2.0.0'), phase })).toEqual([
          { revision: image('2.0.0') },
        ]);
      },
    );

    it.each(['2.0.0', '3.0.0'])(
      'reports %s beside the finished pod of an earlier job',
      async tag => {
        const images = [image('1.0.0'), image(tag)];
        expect(await report({ ...synced(tag), images })).toMatchObject([
          { revision: image(tag) },
        ]);
      },
    );

    it('prefers the image to a chart that has the number of another version', async () => {
      const seen = { ...synced('2.0.0'), images: [image('2.0.0')] };
      expect(await report({ ...seen, revisions: ['1.0.0'] })).toMatchObject([
        { revision: image('2.0.0') },
      ]);
    });

    it('reports the image that was set in the cluster, and expects no other', async () => {
      const { givenImages, workloads } = synced('2.0.0');
      expect(
        await report({
          givenImages,
          images: [image('1.0.0')],
          workloads: { ...workloads, isOutOfSync: true },
        }),
      ).toEqual([{ revision: image('1.0.0'), imageMatch: 'confirmed' }]);
    });
  });

  it('finds a later commit by its repository', async () => {
    const { select } = await setUp();
    expect(
      await select([
        { revision: OTHER, repository: 'https://git.example.com/charts' },
        { revision: LATER, repository: 'git@git.example.com:shop/deploy' },
      ]),
    ).toEqual([LATER]);
  });

  it('prefers the commit to an unrelated chart before the first push', async () => {
    const dev = stage('dev');
    const push = { id: 'push', uses: 'git-push', with: {} };
    dev.promotion.steps = [{ ...push, continueOnError: false, retry: {} }];
    const { select } = await setUp({
      left: [],
      pipeline: pipeline({ stages: [dev] }),
    });
    expect(await select(sources('2.0.0', OTHER))).toEqual([OTHER]);
  });

  it('prefers a promoted chart to the commit that references it', async () => {
    const chart = { kind: 'chart', name: 'shop', repository } as const;
    const { select } = await setUp({
      freight: [second, first].map((item, index) => ({
        ...item,
        artifacts: [{ ...chart, version: `${2 - index}.0.0` }],
      })) as PipelineSnapshot['freight'],
    });
    expect(await select(sources('1.0.0', NEXT))).toEqual(['1.0.0']);
  });

  it('selects the chart if steps push nothing', async () => {
    const { select } = await setUp({ left: [] });
    expect(await select(sources(OTHER, '2.0.0'))).toEqual(['2.0.0']);
    expect(await select(sources('9.0.0', OTHER))).toEqual(['9.0.0']);
  });

  it('reports a hydrated commit only if a promotion recorded it', async () => {
    const { select } = await setUp();
    expect(await select(sources(OTHER), [])).toEqual([]);
    expect(await select(sources(OURS), [])).toEqual([OURS]);
  });

  it.each([
    ['contains the promoted one', [OURS], true],
    ['contains a later promotion', [NEXT, OURS], false],
    ['reverts the promoted one', [], false],
  ])(
    'checks whether a commit that %s is current: %j %s',
    async (_, held, expected) => {
      const { isCurrent } = await setUp({ histories: { [LATER]: held } });
      expect(await isCurrent(LATER)).toBe(expected);
    },
  );

  describe('with running images', () => {
    const images = [second, first].map((item, index) => ({
      ...item,
      status: emptyFreightStatus(),
      artifacts: [{ kind: 'image', repository: 'shop', tag: `${2 - index}` }],
    })) as PipelineSnapshot['freight'];

    it.each([
      ['the promoted commit and image', OURS, 'shop:1', 'Succeeded', OURS],
      ['the image that contradicts it', OURS, 'shop:0', 'Succeeded', 'shop:0'],
      ['the commit during a rollout', OURS, 'shop:0', 'Started', OURS],
      ['another commit with its own image', NEXT, 'shop:2', 'Succeeded', NEXT],
    ] as const)('selects %s', async (_, revision, image, phase, expected) => {
      const { matcher, place } = await setUp({ freight: images });
      const seen = { phase, revisions: [revision], images: [image] };
      expect(await matcher.select(place, seen)).toMatchObject([
        { revision: expected },
      ]);
    });

    it('reports the image if the commit cannot be read', async () => {
      const { matcher, place, searched } = await setUp({ freight: images });
      const seen = { revisions: [LATER], images: ['shop:0'] };
      expect(
        await matcher.select(place, { ...seen, phase: 'Succeeded' }),
      ).toEqual([{ revision: 'shop:0' }]);
      expect(searched).toEqual([LATER]);
    });

    it('compares them with the current version in a stage without targets', async () => {
      const { matcher, place } = await setUp({ freight: images });
      const whole = { ...place, target: undefined };
      expect(await matcher.checkImages(whole, { images: ['shop:1'] })).toEqual({
        kind: 'confirmed',
      });
      expect(
        await matcher.checkImages(whole, { images: ['shop:2'] }),
      ).toMatchObject({ image: 'shop:2' });
    });
  });

  it('answers at once for a commit that is quick to read', async () => {
    const { isCurrent, searched } = await setUp();
    expect(await isCurrent(QUICK)).toBe(true);
    expect(searched).toEqual([]);
  });

  it('searches the history of an unknown commit', async () => {
    const { isCurrent, searched } = await setUp();
    expect(await isCurrent(LATER)).toBeUndefined();
    expect(searched).toEqual([LATER]);
  });
});
