import {
  findExpectedWait,
  listCanaries,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Condition,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { at, prod, run } from '@promotions/testkit/snapshots';
import { stageFindings } from '../stageFindings';

const freight = [1, 2].map(n => ({
  id: `v${n}`,
  origin: 'app',
  createdAt: at(n),
  artifacts: [{ kind: 'image', repository: 'acme/shop', tag: `${n}.0.0` }],
}));

const paused = (target: string, changes: object = {}) => ({
  type: 'Healthy',
  target,
  observedAt: at(60),
  diagnosis: {
    canaries: [
      {
        application: `shop-${target}`,
        name: 'web',
        revision: '2',
        state: 'paused',
        since: at(60),
        images: ['acme/shop:2.0.0'],
        ...changes,
      },
    ],
  },
});

/** 2.0.0 has reached the first of two targets. */
const deploying = (conditions: object[], changes: object = {}) =>
  prod({
    freight,
    conditions,
    targets: [
      { name: 'eu', state: { freight: 'v2', phase: 'Started' } },
      { name: 'us', state: { freight: 'v1', phase: 'Succeeded' } },
    ],
    ...run({ state: 'Progressing', deploy: 'Progressing' }),
    ...changes,
  });

const rollback = {
  lastSuccess: {
    id: 'p2',
    freight: ['v2'],
    rollbackOf: 'v3',
    startedAt: at(9),
  },
};

it('names the one of several targets that waits', () => {
  const facts = deploying([paused('eu'), paused('us', { state: 'timed' })]);

  const [first] = stageFindings(facts, new Date(at(61)));

  expect(first).toMatchObject({
    kind: 'canaryPaused',
    cause: { conditions: [{ target: 'eu' }] },
  });
  expect(first.summary).toContain('Rollout web of shop-eu');
  expect(first.summary).not.toContain('shop-us');
});

it('lists a Rollout that two conditions report once, as it was last seen', () => {
  const later = { ...paused('eu', { step: 4 }), observedAt: at(61) };

  expect(listCanaries(deploying([paused('eu'), later]))).toMatchObject([
    { step: 4 },
  ]);
});

it.each<[string, object, object, Array<string | undefined>]>([
  ['the release', {}, {}, ['continue']],
  ['a rollback', { state: 'timed' }, rollback, ['finish']],
  ['an aborted rollback', { state: 'aborted' }, rollback, ['finish']],
  ['another version', { images: ['acme/shop:3.0.0'] }, rollback, [undefined]],
  ['another image, as synced', { images: ['redis:7'] }, {}, ['continue']],
  [
    'another image, after an edit',
    { images: ['redis:7'], isOutOfSync: true },
    {},
    [undefined],
  ],
  ['a read-only account', { isReadOnly: true }, {}, [undefined]],
  ['an external stage', {}, { external: true }, [undefined]],
])('offers the right action for %s', (_, canary, changes, actions) => {
  const facts = deploying([paused('eu', canary)], changes);

  expect(listCanaries(facts).map(it => it.action)).toEqual(actions);
});

describe('while a rollback is in git, and the bad version is still paused', () => {
  const image = (repository: string, tag: string) => ({
    kind: 'image',
    repository,
    tag,
  });
  const list = (artifacts: object[][], images: string[]) =>
    listCanaries(
      deploying([paused('us', { images })], {
        ...rollback,
        freight: freight.map((it, n) => ({ ...it, artifacts: artifacts[n] })),
      }),
    );

  it('does not finish because of an image that both versions have', () => {
    const versions = ['1', '2'].map(tag => [
      image('acme/shop', tag),
      image('acme/proxy', '9'),
    ]);
    expect(list(versions, ['acme/shop:1', 'acme/proxy:9'])).toEqual([]);
  });

  it('does not finish if the versions differ only in their chart', () => {
    const versions = ['1', '2'].map(version => [
      image('acme/shop', '5'),
      { kind: 'chart', version },
    ]);
    expect(list(versions, ['acme/shop:5'])).toEqual([]);
  });
});

it("does not take the report of a rollback for the earlier condition's", () => {
  const unread = { images: undefined, revision: undefined, state: 'suspended' };
  const state = { freight: 'v2', phase: 'Started', revision: 'b'.repeat(40) };
  const list = (commit: string) =>
    listCanaries(
      deploying(
        [paused('eu', { ...unread, syncedRevisions: [commit.repeat(40)] })],
        { ...rollback, targets: [{ name: 'eu', state }] },
      ),
    );

  expect(list('a')).toEqual([]);
  expect(list('b')).toMatchObject([{ requiredAction: 'finish' }]);
});

it("does not finish a canary with another origin's rollback", () => {
  const artifacts = [{ kind: 'image', repository: 'acme/api', tag: '7' }];
  const facts = deploying(
    [paused('eu', { state: 'aborted', images: ['acme/api:7'] })],
    {
      ...rollback,
      freight: [...freight, { id: 'a7', origin: 'api', artifacts }],
    },
  );

  expect(listCanaries(facts)).toMatchObject([{ requiredAction: 'retry' }]);
});

it('never advises resuming the version that a rollback replaces', () => {
  const listAdvice = (isSyncing: boolean) =>
    stageFindings(
      deploying(
        [paused('eu', { images: ['acme/shop:3.0.0'], isSyncing })],
        rollback,
      ),
      new Date(at(61)),
    ).map(({ kind, actions }) => `${kind} ${actions[0].kind}`);

  expect(listAdvice(true)).toEqual(['rollingBack waitForRollback']);
  expect(listAdvice(false)).toContain('canaryPaused checkCanaryVersion');
});

it('offers no retry that the controller would abort again', () => {
  const facts = deploying([
    paused('eu', { state: 'aborted', cannotRetry: true }),
  ]);

  const [{ kind, actions }] = stageFindings(facts, new Date(at(61)));

  expect([kind, actions[0].kind]).toEqual(['canaryAborted', 'investigate']);
  expect(listCanaries(facts)[0].action).toBeUndefined();
});

it('reports an analysis that does not end', () => {
  const facts = deploying([paused('eu', { state: 'analyzing' })]);
  const kindAt = (minute: number) =>
    stageFindings(facts, new Date(at(minute)))[0].kind;

  expect([119, 120].map(kindAt)).toEqual(['canaryRunning', 'stalled']);
});

it('expects no pause of the previous version', () => {
  const find = (reported: string) =>
    findExpectedWait({
      stage: { name: 'prod', targets: [{ name: 'eu' }] },
      freight: ['v2'],
      targets: [
        { stage: 'prod', target: 'eu', freight: reported } as TargetState,
      ],
      conditions: [
        {
          ...paused('eu'),
          stage: 'prod',
          reason: 'RolloutPaused',
        } as Condition,
      ],
    });

  expect(['v2', 'v3'].map(it => find(it)?.waitingFor)).toEqual([
    'person',
    undefined,
  ]);
});

it('does not take the canary that a rollback has yet to replace for the rollback', () => {
  const bad = paused('us', { images: ['acme/shop:3.0.0'] });
  const unread = { images: undefined, revision: undefined, state: 'suspended' };

  expect(listCanaries(deploying([bad], rollback))).toEqual([]);
  expect(listCanaries(deploying([paused('us', unread)], rollback))).toEqual([]);
});
