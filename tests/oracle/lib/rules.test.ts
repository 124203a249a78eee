import { findUnproven, findViolations, Observation } from './rules';
import { Metrics, View } from './surfaces';
import { findVersions, Past, Truth } from './truth';

const [OLD, NEW] = ['1.0.0', '1.1.0'];

const ready = (version: string) => ({ version, isReady: true });
const crashing = (version: string) => ({ version, isReady: false });
const toned = (tone: string) => ({ findings: [{ kind: 'any', tone }] });

function buildPast(fields: Partial<Past> = {}): Past {
  return {
    readyAt: new Map(),
    committedAt: new Map(),
    rolledBack: new Set(),
    aborted: new Set(),
    templates: [],
    released: new Set(),
    missedDeadline: new Set(),
    unready: new Set(),
    ...fields,
  };
}

/** Differences from an external stage that runs the new version, and whose card is gray. */
type Case = Partial<Omit<Observation, 'truth' | 'claims'>> & {
  truth?: Partial<Truth>;
  view?: Partial<View>;
  rolledBack?: string[];
  metrics?: Partial<Metrics>;
};

function check({ truth, view, rolledBack = [], metrics, ...others }: Case) {
  return findViolations({
    truth: {
      inGit: NEW,
      inTemplate: NEW,
      replicas: 1,
      pods: [ready(NEW)],
      isNeighborReady: true,
      ...truth,
    },
    claims: {
      views: [{ surface: 'board', headline: [NEW], findings: [], ...view }],
      rolledBack,
      metrics: { deployments: 0, failures: 0, listed: [], ...metrics },
    },
    past: buildPast(),
    isExternal: true,
    canSeePods: true,
    canKnowGit: true,
    ...others,
  });
}

const failing = { pods: [ready(OLD), crashing(NEW)] };
const stuck = { ...failing, isPastDeadline: true };
const mixed = { pods: [ready(OLD), ready(NEW)] };
const unsynced = { inGit: '1.2.0' };
const green = toned('success');
const overdue = buildPast({ missedDeadline: new Set([NEW]) });

it.each<[string, Case]>([
  ['a healthy release in green', { view: green }],
  [
    'the predecessor of a crashing version',
    {
      truth: stuck,
      past: overdue,
      view: { headline: [OLD], ...toned('danger') },
    },
  ],
  [
    'a crashing headline, without access to the pods',
    { truth: failing, canSeePods: false },
  ],
  [
    'no warning before the next deadline of a version that has returned',
    { truth: failing, past: overdue, canSeePods: false },
  ],
  [
    'a canary that names both versions',
    { truth: mixed, view: { named: [NEW, OLD] } },
  ],
  [
    'green, without access to git',
    { truth: unsynced, view: green, canKnowGit: false },
  ],
  [
    'a warning where Promotions deploys',
    { view: toned('warning'), isExternal: false },
  ],
  [
    'a rollback that a user made',
    {
      rolledBack: ['1.2.0'],
      past: buildPast({ rolledBack: new Set(['1.2.0']) }),
    },
  ],
])('accepts %s', (_title, item) => {
  expect(check(item)).toEqual([]);
});

it.each<[string, Case]>([
  ['serves: board has no version', { view: { headline: [] } }],
  ['serves: board has a headline without ready pods', { truth: failing }],
  [
    'serves: board omits a version with ready pods',
    { truth: mixed, view: { named: [NEW] } },
  ],
  [
    'green: board is green without pods',
    { truth: { pods: [], replicas: 0 }, view: green },
  ],
  [
    'green: board is green while a pod is not ready',
    { truth: { isNeighborReady: false }, view: green },
  ],
  [
    'green: board is green while git has another version',
    { truth: unsynced, view: green },
  ],
  ['calm: board has a warning', { view: toned('warning') }],
  ['calm: history has a rollback that nobody made', { rolledBack: [OLD] }],
  [
    'warned: board has no warning after a missed deadline',
    { truth: stuck, past: overdue, canSeePods: false },
  ],
])('reports "%s"', (violation, item) => {
  expect(check(item)).toEqual([violation]);
});

it('reports the versions that were promoted before their first ready pod', () => {
  const times = (entries: object) => new Map(Object.entries(entries));
  const readyAt = times({ '1.1.0': 10, '1.2.0': 21 });
  const committedAt = times({
    '1.0.0': 0,
    '1.1.0': 10,
    '1.2.0': 20,
    '1.3.0': 30,
  });

  expect(
    findUnproven(buildPast({ readyAt }), buildPast({ committedAt })),
  ).toEqual(['1.2.0', '1.3.0']);
});

it('does not mistake an IP address for a version', () => {
  expect(findVersions('127.0.0.1:5000/shop:1.12.0@sha256:0')).toEqual([
    '1.12.0',
  ]);
});

describe('the metrics', () => {
  const arrived = { templates: [OLD, NEW], released: new Set([NEW]) };
  const crashed = {
    ...arrived,
    missedDeadline: new Set([NEW]),
    unready: new Set([NEW]),
  };
  const fixed = { inTemplate: '1.2.0' };
  const counting = (...failures: boolean[]) => ({
    deployments: failures.length,
    failures: failures.filter(Boolean).length,
    listed: failures.map(hasFailed => ({
      version: NEW,
      isRollback: false,
      hasFailed,
    })),
  });

  it.each<[Partial<Past>, Partial<Truth>, Partial<Metrics>, string?]>([
    [arrived, {}, counting(false), undefined],
    [crashed, {}, counting(false), undefined],
    [crashed, fixed, counting(true), undefined],
    [
      { templates: [OLD] },
      {},
      counting(false),
      'a deployment has changed nothing',
    ],
    [arrived, {}, counting(false, false), 'a deployment has changed nothing'],
    [arrived, {}, counting(), 'a release is missing'],
    [crashed, fixed, counting(false), 'a failure is missing'],
    [arrived, {}, counting(true), 'a healthy release has failed'],
    [
      arrived,
      {},
      { ...counting(false), failures: 1 },
      'the totals differ from the deployments',
    ],
  ])('judges case %#', (past, truth, metrics, problem) => {
    expect(check({ past: buildPast(past), truth, metrics })).toEqual(
      problem ? [`counted: ${problem}`] : [],
    );
  });
});
