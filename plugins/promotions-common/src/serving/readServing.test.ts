import {
  aCondition,
  aPromotion,
  aRequest,
  aStage,
  minutesAgo,
  someFreight,
  aSnapshot,
} from '@promotions/testkit/snapshots';
import {
  DesiredState,
  HeldVersions,
  StageRun,
  TargetState,
  Workload,
} from '../model';
import { describeAgreement } from './describe';
import { replacedVersion } from './held';
import { toServingView } from './readServing';
import { readVersionFacts, VersionFacts } from './versionFacts';

const REPOSITORY = 'ghcr.io/acme/shop';
const image = (tag: string) => [`${REPOSITORY}:${tag}`];

/** The ID of each freight is its version. */
const freight = [
  ...['1.0', '1.1', '1.2'].map((tag, n) =>
    someFreight(tag, {
      createdAt: minutesAgo(100 - n),
      artifacts: [{ kind: 'image', name: 'shop', repository: REPOSITORY, tag }],
    }),
  ),
  ...['7.0', '8.0'].map(version =>
    someFreight(version, {
      origin: 'chart',
      artifacts: [{ kind: 'chart', name: 'shop', repository: 'oci', version }],
    }),
  ),
];

const web = (tag: string, fields: Partial<Workload> = {}): Workload => ({
  owner: 'main/argocd/shop',
  kind: 'Deployment',
  name: 'web',
  images: image(tag),
  state: 'rolledOut',
  ...fields,
});

const old = (tag: string, ready = 3) => ({
  images: image(tag),
  ready,
  total: 3,
  isOld: true,
});
const crashing = (tag: string) => ({
  images: image(tag),
  ready: 0,
  total: 1,
  reason: 'CrashLoopBackOff',
});
const rolling = (tag: string, state: Workload['state'], ...pods: Pods) =>
  web(tag, { state, replicas: 3, pods });
type Pods = NonNullable<Workload['pods']>;

interface Target {
  report?: Partial<TargetState>;
  workloads?: Workload[];
}

interface Situation extends Target {
  /** Defaults to 1.1. */
  promoted?: string[];
  origins?: string[];
  git?: Partial<DesiredState>;
  deploy?: StageRun['deploy'];
  /** A second target. */
  us?: Target;
  facts?: Partial<VersionFacts>;
}

function toFacts(situation: Situation): VersionFacts {
  const { promoted = ['1.1'], origins = ['app'], git, deploy, us } = situation;
  const targets = Object.entries({ eu: situation, ...(us && { us }) });
  const watch = { type: 'Healthy', uses: 'argocd', config: {} };
  const stage = aStage('prod', {
    freight: origins.map(it => aRequest({}, it)),
    targets: targets.map(([name]) => name),
    conditions: targets.map(([target]) => ({ ...watch, target }) as never),
  });
  const at = minutesAgo(5);
  const facts = readVersionFacts(
    {
      ...aSnapshot([]),
      freight,
      current: promoted.map(id => ({
        stage: 'prod',
        origin: freight.find(it => it.id === id)!.origin,
        freight: id,
        since: at,
      })),
      targets: targets.flatMap(([target, { report }]) =>
        report
          ? {
              stage: 'prod',
              target,
              revision: 'abc',
              drift: false,
              phase: 'Succeeded' as const,
              at,
              receivedAt: at,
              ...report,
            }
          : [],
      ),
      conditions: targets.map(([target, { workloads }]) =>
        aCondition('prod', 'Healthy', 'True', { target, workloads }),
      ),
    },
    stage,
  );
  const state = deploy === 'Failed' ? 'Failed' : 'Progressing';
  const place = { stage: 'prod', repository: 'gitops', branch: 'main' };
  return {
    ...facts,
    desired: git ? [{ ...place, fields: [], freight: [], ...git }] : [],
    runs: deploy ? [{ freight: promoted[0], state, deploy } as StageRun] : [],
    ...situation.facts,
  };
}

const name = (held?: HeldVersions) =>
  [held?.freight, held?.value ?? []].flat().join(' + ');

const started = { phase: 'Started', freight: '1.1', running: '1.0' } as const;
const unhealthy = {
  ...started,
  phase: 'Failed',
  unhealthySince: minutesAgo(1),
} as const;
const CRASH = 'Deployment web has 0 of 3 new pods ready (CrashLoopBackOff).';

/** The situation, the headline with its source, the agreement, and the line below. */
const CASES: Array<[string, Situation, string, string, string?]> = [
  [
    'a release that is rolled out',
    { report: { freight: '1.1' }, workloads: [web('1.1')] },
    '1.1 serving',
    'settled',
  ],
  [
    'a release whose first pod is ready',
    {
      report: started,
      deploy: 'Progressing',
      workloads: [
        rolling('1.1', 'progressing', old('1.0'), {
          images: image('1.1'),
          ready: 1,
          total: 2,
        }),
      ],
    },
    '1.0 serving',
    'arriving',
    '1.1 is arriving: Deployment web has 1 of 3 new pods ready.',
  ],
  [
    'pods that crash before any deadline',
    {
      report: started,
      workloads: [rolling('1.1', 'progressing', old('1.0'), crashing('1.1'))],
    },
    '1.0 serving',
    'arriving',
    `1.1 is arriving: ${CRASH}`,
  ],
  [
    'a release that has missed its deadline',
    {
      report: unhealthy,
      workloads: [rolling('1.1', 'failed', old('1.0'), crashing('1.1'))],
    },
    '1.0 serving',
    'failed',
    `1.1 failed: ${CRASH}`,
  ],
  [
    'a failed release that has replaced all pods',
    {
      report: unhealthy,
      workloads: [rolling('1.1', 'failed', crashing('1.1'))],
    },
    '1.1 given',
    'failed',
    `1.1 failed: ${CRASH}`,
  ],
  [
    'a failed release whose pods are unknown',
    {
      report: unhealthy,
      deploy: 'Failed',
      workloads: [web('1.1', { state: undefined })],
    },
    '1.1 given',
    'failed',
    '1.1 failed.',
  ],
  [
    'an unhealthy release in its grace period, whose pods are unknown',
    { report: unhealthy, deploy: 'Progressing' },
    '1.1 given',
    'arriving',
    '1.1 is arriving.',
  ],
  [
    'a failed release that was scaled to zero',
    {
      report: { freight: '1.1' },
      deploy: 'Failed',
      workloads: [web('1.1', { state: 'idle' })],
    },
    '1.1 given',
    'failed',
    '1.1 failed.',
  ],
  [
    'a rollback that crashes',
    {
      promoted: ['1.0'],
      report: { ...unhealthy, freight: '1.0', running: '1.1' },
      workloads: [rolling('1.0', 'failed', old('1.1'), crashing('1.0'))],
    },
    '1.1 serving',
    'failed',
    `1.0 failed: ${CRASH}`,
  ],
  [
    'a failed hook before any workload changed',
    {
      report: { ...started, phase: 'Failed', failedSince: minutesAgo(1) },
      workloads: [web('1.0', { outOfSync: 'behind' })],
    },
    '1.0 serving',
    'failed',
    '1.1 failed.',
  ],
  [
    'a blue-green Rollout that has switched',
    {
      report: started,
      workloads: [
        rolling(
          '1.1',
          'progressing',
          { ...old('1.0'), hasNoTraffic: true },
          { images: image('1.1'), ready: 3, total: 3 },
        ),
      ],
    },
    '1.1 serving',
    'arriving',
    '1.1 is arriving: Deployment web has 3 of 3 new pods ready.',
  ],
  [
    "a neighbour's crash",
    {
      report: unhealthy,
      workloads: [
        web('1.1'),
        web('', { name: 'cache', images: ['redis:7'], state: 'failed' }),
      ],
    },
    '1.1 serving',
    'settled',
  ],
  [
    'a restart',
    {
      report: { freight: '1.1' },
      workloads: [rolling('1.1', 'progressing', old('1.1'))],
    },
    '1.1 serving',
    'settled',
  ],
  [
    'a push that no target has seen',
    {
      report: { freight: '1.1' },
      git: { freight: ['1.2'] },
      facts: {
        promotions: [
          aPromotion('prod', '1.2', 'Running', {
            landing: { state: 'landed', at: minutesAgo(1), failing: [] },
          }),
        ],
      },
    },
    '1.1 given',
    'arriving',
    '1.2 is arriving.',
  ],
  [
    'a commit that nobody syncs',
    { report: { freight: '1.1' }, git: { freight: ['1.2'] } },
    '1.1 given',
    'notSynced',
    'Git has 1.2.',
  ],
  [
    "an image that was set by hand, with Argo CD's target state",
    {
      report: { freight: '1.1' },
      workloads: [
        web('1.0', { outOfSync: 'changed', imagesInGit: image('1.1') }),
      ],
    },
    '1.0 serving',
    'notSynced',
    'Git has 1.1.',
  ],
  [
    'an unsynced commit whose version is unknown',
    {
      report: { freight: '1.1' },
      workloads: [web('1.1', { state: undefined, outOfSync: 'behind' })],
    },
    '1.1 given',
    'notSynced',
    'A workload differs from git.',
  ],
  [
    'an image that was set by hand, without access to the pods or to git',
    {
      report: { freight: '1.0' },
      workloads: [web('1.1', { state: undefined, outOfSync: 'changed' })],
    },
    '1.0 given',
    'notSynced',
    'A workload differs from git.',
  ],
  [
    'an unsynced commit that keeps the version',
    {
      report: { freight: '1.1' },
      workloads: [
        web('1.1', { outOfSync: 'behind', imagesInGit: image('1.1') }),
      ],
    },
    '1.1 serving',
    'settled',
  ],
  [
    'a version that a parameter overrides',
    {
      report: { freight: '1.1', imageMatch: 'overridden' },
      git: { freight: ['1.2'] },
    },
    '1.1 given',
    'settled',
  ],
  [
    'a stage that sleeps',
    { report: { freight: '1.1' }, workloads: [web('1.1', { state: 'idle' })] },
    '1.1 given',
    'idle',
    'Scaled to zero.',
  ],
  [
    'a standby region',
    {
      workloads: [web('1.1')],
      us: { workloads: [web('1.1', { state: 'idle' })] },
    },
    '1.1 serving',
    'settled',
  ],
  [
    'a crash beside a standby region',
    {
      workloads: [rolling('1.1', 'failed', old('1.0'), crashing('1.1'))],
      us: { workloads: [web('1.1', { state: 'idle' })] },
    },
    '1.0 serving',
    'failed',
    `1.1 failed: ${CRASH}`,
  ],
  [
    'a crash in one of two workloads',
    {
      workloads: [
        rolling('1.1', 'failed', old('1.0'), crashing('1.1')),
        web('1.1', { name: 'worker' }),
      ],
    },
    '1.0 + 1.1 serving',
    'failed',
    `1.1 failed: ${CRASH}`,
  ],
  [
    'two regions that rest on different versions',
    { workloads: [web('1.1')], us: { workloads: [web('1.0')] } },
    '1.1 + 1.0 serving',
    'settled',
  ],
  [
    'two workloads that rest on different versions',
    { workloads: [web('1.1'), web('1.0', { name: 'worker' })] },
    '1.1 + 1.0 serving',
    'settled',
  ],
  [
    'an image that is no version',
    { workloads: [web('debug')] },
    'debug serving',
    'settled',
  ],
  [
    'a mirror and a sidecar in the pods',
    {
      workloads: [
        rolling('1.1', 'progressing', {
          ...old('1.0'),
          images: ['envoy:1.1', 'mirror.example.com/shop:1.0'],
        }),
      ],
    },
    '1.0 serving',
    'arriving',
    '1.1 is arriving: Deployment web has 0 of 3 new pods ready.',
  ],
  [
    'a chart, whose pods have no version of their own',
    {
      origins: ['chart'],
      promoted: ['8.0'],
      report: { ...unhealthy, freight: '8.0', running: '7.0' },
      workloads: [rolling('1.1', 'failed', old('1.1'), crashing('1.1'))],
    },
    '7.0 serving',
    'failed',
    `8.0 failed: ${CRASH}`,
  ],
  [
    'no workload with the image',
    {
      report: { freight: '1.1' },
      workloads: [web('', { images: ['redis:7'], state: 'idle' })],
    },
    '1.1 given',
    'settled',
  ],
  ['only git', { git: { freight: ['1.0'] } }, '1.0 git', 'settled'],
  ['a value in git', { git: { value: 'debug' } }, 'debug git', 'settled'],
  ['unreadable git', { git: { error: 'Timeout' } }, '1.1 promoted', 'settled'],
  [
    'a second origin that no target reports',
    {
      origins: ['app', 'chart'],
      promoted: ['1.1', '8.0'],
      report: { freight: '1.0' },
    },
    '1.0 + 8.0 promoted',
    'settled',
  ],
];

it.each(CASES.map(([title, ...rest]) => [title, rest] as const))(
  'describes %s',
  (_, [situation, headline, agreement, note]) => {
    const serving = toServingView(toFacts(situation))!;
    expect([
      `${name(serving)} ${serving.source}`,
      serving.agreement,
      describeAgreement({ freight }, serving),
    ]).toEqual([headline, agreement, note]);
  },
);

it('has no value if git cannot be read after an outside change', () => {
  const change = {
    commit: 'abc',
    author: 'Ada',
    committedAt: minutesAgo(1),
    replaced: ['1.1'],
  };
  const git = { error: 'Timed out.', change };
  expect(toServingView(toFacts({ git }))).toBeUndefined();
});

describe('beside a crashing release', () => {
  const facts = toFacts({
    report: unhealthy,
    workloads: [rolling('1.1', 'failed', old('1.0'), crashing('1.1'))],
  });

  it('counts the pods of each version', () => {
    expect(toServingView(facts)?.pods).toEqual([
      { freight: '1.0', ready: 3, total: 3 },
      { freight: '1.1', ready: 0, total: 1 },
    ]);
  });

  it('a promotion replaces the given version', () => {
    expect(toServingView(facts)?.given).toEqual({ freight: ['1.1'] });
  });
});

it('names each target if they differ, and replaces the oldest other version', () => {
  const { targets, given } = toServingView(
    toFacts({ report: { freight: '1.1' }, us: { report: { freight: '1.0' } } }),
  )!;
  expect(targets).toEqual([
    { name: 'eu', freight: ['1.1'] },
    { name: 'us', freight: ['1.0'] },
  ]);
  expect(
    freight.slice(0, 3).map(it => replacedVersion(given, it, freight)?.id),
  ).toEqual(['1.1', '1.0', '1.0']);
});
