import {
  aCommit,
  afterSyncs,
  OTHER_PROMOTION,
  OWN_SYNC,
  RELEASE_COMMIT,
  Sync,
  at,
  health,
  prod,
  UNHEALTHY,
} from '@promotions/testkit/snapshots';
import {
  investigate,
  StageFacts,
  nameChange,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { stageFindings } from '../stageFindings';

const SETTING = aCommit('Raise the pool size', 58, {
  url: 'https://git.example.com/c/58',
});
const LATER = { at: at(59), read: { commits: [SETTING] } };
const WITH_SETTING = {
  ...OWN_SYNC,
  read: { commits: [aCommit('Log more', 8), RELEASE_COMMIT] },
};

function show(facts: StageFacts, minute = 61) {
  const findings = stageFindings(facts, new Date(at(minute)));
  return { ...findings[0], ...investigate(facts, findings) };
}

it('takes the commit of an external release for that release', () => {
  const bump = aCommit('Set prod to 2.0.0', 9);
  const facts = afterSyncs([{ at: at(10), read: { commits: [bump] } }]);
  const commit = { ...bump, repository: 'gitops', branch: 'main' };
  const current = [{ ...facts.current[0], external: { commit } }];
  const { changes, answers } = show({ ...facts, current });
  expect(changes?.map(({ title }) => title)).not.toContain(bump.subject);
  expect(JSON.stringify(answers)).not.toContain('Another change');
});

it('takes the first sync of an external release without a commit for that release', () => {
  const read = { commits: [aCommit('Set prod to 2.0.0', 9)] };
  const showAfter = (...syncs: Sync[]) => {
    const facts = afterSyncs(syncs);
    const current = [{ ...facts.current[0], external: {} }];
    return JSON.stringify(show({ ...facts, current }).answers);
  };
  expect(showAfter({ at: at(10), read })).not.toContain('Another change');
  expect(showAfter({ at: at(10), read }, LATER)).toContain(SETTING.subject);
  expect(showAfter(LATER)).toContain(SETTING.subject);
});

it('lists the failing check, commits, promotions and the release, newest first', () => {
  const check = health({
    ...UNHEALTHY,
    url: 'https://shop.example.com/health',
  });
  const other = { at: at(51), read: { commits: [OTHER_PROMOTION] } };
  const unchanged = { at: at(55), changedResources: false, read: {} };
  const facts = afterSyncs([WITH_SETTING, other, unchanged, LATER], check);
  const { changes, gaps, lastChange } = show(facts);
  expect(changes).toMatchObject([
    {
      kind: 'failure',
      at: at(60),
      title: 'Check Healthy failed',
      detail: 'HTTP 503',
      url: 'https://shop.example.com/health',
    },
    {
      kind: 'commit',
      at: at(59),
      title: SETTING.subject,
      by: 'Ben',
      url: SETTING.url,
    },
    {
      kind: 'promotion',
      title: 'Promotion of cart to prod',
      entityRef: 'component:default/cart',
    },
    {
      kind: 'release',
      title: 'Release of 2.0.0',
      by: 'user:default/ada',
      promotionId: 'p2',
    },
    {
      kind: 'commit',
      title: 'Log more',
      detail: 'Deployed together with a release.',
    },
  ]);
  expect(gaps).toEqual([]);
  expect(lastChange).toBe(
    "Last change: 'Raise the pool size' by Ben, deployed at 2026-01-01 00:59 UTC.",
  );
});

it('names a policy as the author in words', () => {
  expect(
    nameChange({
      kind: 'release',
      event: 'released',
      title: 'Release of 2.0.0',
      by: 'policy:dev-follows',
    }),
  ).toBe('release of 2.0.0 by policy dev-follows');
});

it('says how long nothing had changed, and names no commit', () => {
  const minute = 3 * 24 * 60 + 30;
  const failing = health({ ...UNHEALTHY, downSince: at(minute) });
  const shown = show(afterSyncs([WITH_SETTING], failing), minute);
  expect(shown.lastChange).toBe('No change for 3 days.');
  expect(shown.actions.map(it => it.kind)).toEqual(['investigate', 'rollBack']);
  expect(shown.summary).toBe('prod is unhealthy: HTTP 503.');
});

it('names a commit that was deployed with the last release', () => {
  expect(show(afterSyncs([WITH_SETTING])).lastChange).toMatch(
    /^Last change: release of 2.0.0 .*, with 'Log more' by Ben\.$/,
  );
});

it('shows a commit between starting pods and the failure of their check', () => {
  const check = health({
    ...UNHEALTHY,
    type: 'ArgoCD.shop-prod.0d7f40',
    downSince: at(57),
    unhealthySince: at(60),
  });
  const { changes } = show(afterSyncs([OWN_SYNC, LATER], check));
  expect(changes!.map(it => it.title)).toEqual([
    'Check Healthy failed',
    SETTING.subject,
    'Check Healthy stopped passing',
    'Release of 2.0.0',
  ]);
});

it('does not list the version of a failed promotion as a change in the cluster', () => {
  const report = { freight: 'v3', receivedAt: at(50), phase: 'Succeeded' };
  const facts = afterSyncs([OWN_SYNC], {
    targets: [{ name: 'eu', state: { ...report, expected: 'v2' } }],
    lastInterrupted: {
      id: 'p3',
      phase: 'Failed',
      freight: ['v3'],
      desiredState: 'Changed',
      createdAt: at(40),
      landing: { at: at(41), failing: [] },
    },
  });
  expect(show(facts).changes!.map(it => it.kind)).not.toContain('cluster');
});

it('answers the five questions', () => {
  expect(show(afterSyncs([OWN_SYNC, LATER])).answers).toEqual(
    [
      [
        'recentRelease',
        'Met',
        '2.0.0 was released less than a day before the failure.',
      ],
      ['presentFailure', 'Met', 'The failure continues.'],
      ['betterWayBack', 'Met', '1.0.0 did not have this failure.'],
      [
        'nothingElse',
        'Unmet',
        "Another change reached prod before the failure: 'Raise the pool size' by Ben, deployed at 2026-01-01 00:59 UTC.",
      ],
      ['possible', 'Met', 'prod can be rolled back to 1.0.0.'],
    ].map(([question, status, message]) => ({ question, status, message })),
  );
});

it.each<[string, StageFacts, RegExp]>([
  [
    'nothing reports changes',
    prod(health(UNHEALTHY)),
    /No history of deployments/,
  ],
  [
    'the stage has no git',
    afterSyncs([{ at: at(10) }], { desired: [] }),
    /no git repository/,
  ],
  ['git is being read', afterSyncs([{ at: at(10) }]), /not been read/],
  [
    'git is down',
    afterSyncs([{ at: at(10) }], {}, 'Timed out.'),
    /cannot be read. Timed out.$/,
  ],
])('says that the list may be incomplete if %s', (_, facts, gap) => {
  expect(show(facts).gaps).toEqual([expect.stringMatching(gap)]);
});

it('has no list while nothing fails', () => {
  expect(show(afterSyncs([OWN_SYNC], { health: [] })).changes).toBeUndefined();
});
