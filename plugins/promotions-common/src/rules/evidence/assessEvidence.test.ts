import {
  aCondition,
  aSnapshot,
  aStage,
  minutesAgo,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  Condition,
  ConditionWatch,
  StageTask,
  TargetState,
  Workload,
} from '../../model';
import { assessEvidence, isObservable } from './assessEvidence';

const REPOSITORY = 'ghcr.io/acme/shop';

interface Situation {
  /** The `uses` of the steps. Defaults to a push. */
  steps?: Array<string | { uses: string; with: object }>;
  /** The report of the only target. Without it, the stage has no target. */
  report?: Partial<TargetState>;
  workloads?: Array<Partial<Workload> & { tag?: string }>;
  diagnosis?: Condition['diagnosis'];
  /** The configuration of a passing health check. */
  check?: object;
  /** The status of that check. Defaults to `True`. */
  status?: Condition['status'];
  isCheckOfStep?: boolean;
  task?: StageTask['state'];
  /** Whether a second stage watches the same workloads, and has 1.0. */
  hasSibling?: boolean;
}

/** 2.0 has replaced 1.0 in `dev`. */
function buildSnapshot(situation: Situation) {
  const { steps = ['git-push'], report, check, diagnosis, task } = situation;
  const target = report && 'eu';
  const stage = aStage('dev', { targets: target ? [target] : [] });
  stage.promotion.steps = steps.map(
    it =>
      ({ with: {}, ...(typeof it === 'string' ? { uses: it } : it) }) as never,
  );
  const watch = {
    type: 'Healthy',
    target,
    config: check ?? {},
    blocking: true,
  } as ConditionWatch;
  const workloads = situation.workloads?.map(({ tag = '2.0', ...it }, n) => ({
    owner: 'shop',
    kind: 'Deployment',
    name: n === 0 ? 'web' : 'worker',
    images: [`${REPOSITORY}:${tag}`],
    ...it,
  }));
  const hasCheck = check || workloads || diagnosis || situation.isCheckOfStep;
  if (hasCheck && !situation.isCheckOfStep) {
    stage.conditions = [watch];
    stage.healthy = ['Healthy'];
  }
  const condition = aCondition('dev', 'Healthy', situation.status ?? 'True', {
    target,
    freight: '2.0',
    workloads,
    diagnosis,
  });
  const stay = {
    stage: 'dev',
    origin: 'app',
    freight: '2.0',
    since: minutesAgo(5),
  };
  const at = minutesAgo(4);
  return aSnapshot([stage, aStage('canary')], {
    freight: ['1.0', '2.0'].map(tag =>
      someFreight(tag, {
        artifacts: [
          { kind: 'image', name: 'shop', repository: REPOSITORY, tag },
        ],
      }),
    ),
    current: [
      { ...stay, ...(situation.isCheckOfStep && { healthChecks: [watch] }) },
      { ...stay, stage: 'canary', freight: '1.0' },
    ],
    targets: target
      ? [
          {
            stage: 'dev',
            target,
            phase: 'Succeeded',
            freight: '2.0',
            revision: '2.0',
            drift: false,
            at,
            receivedAt: at,
            ...report,
          } as TargetState,
        ]
      : [],
    conditions: [
      ...(hasCheck ? [condition] : []),
      ...(situation.hasSibling ? [{ ...condition, stage: 'canary' }] : []),
    ],
    tasks: task
      ? [
          {
            stage: 'dev',
            freight: '2.0',
            phase: 'verification',
            state: task,
          } as StageTask,
        ]
      : [],
  });
}

function assess(situation: Situation) {
  const snapshot = buildSnapshot(situation);
  const evidence = assessEvidence(snapshot, snapshot.pipeline.stages[0], [
    '2.0',
  ]);
  return 'gap' in evidence ? `none: ${evidence.gap}` : evidence.shownBy;
}

const READY = { state: 'rolledOut' } as const;
const IDLE = { state: 'idle' } as const;
const OLD = { ...READY, tag: '1.0' };
const UNCHECKED = { unchecked: 'Flux checks no workload.' };
const CI_JOB = {
  uses: 'http',
  with: { successExpression: 'a', failureExpression: 'b' },
};
const leftover = (image: string) => ({
  leftovers: ['Deployment old'],
  leftoverImages: [image],
});

it.each<[string, string, Situation]>([
  ['pods', 'rolled-out workloads', { report: {}, workloads: [READY] }],
  [
    'pods',
    'a worker that is scaled to zero, even with the old tag',
    { report: {}, workloads: [READY, { ...IDLE, tag: '1.0' }] },
  ],
  [
    'pods',
    "another stage's workload",
    { report: {}, workloads: [READY, OLD], hasSibling: true },
  ],
  [
    'pods',
    'a leftover with another image',
    { report: {}, workloads: [READY], diagnosis: leftover('redis:7') },
  ],
  [
    'report',
    'a healthy tool, without access to the pods',
    { report: {}, workloads: [{}] },
  ],
  [
    'report',
    'a CronJob, or an unknown kind',
    { report: { imageMatch: 'unconfirmed' }, workloads: [] },
  ],
  ['report', "a sender's success", { report: {} }],
  [
    'report',
    'a health check after a report that checks nothing',
    { report: { diagnosis: UNCHECKED }, check: {} },
  ],
  ['task', 'a passed verification task', { task: 'Succeeded' }],
  [
    'healthCheck',
    'a check that names the version',
    { check: { url: '/v/${{ freight.version }}' } },
  ],
  [
    'healthCheck',
    "a step's own check",
    { steps: ['git-push', 'argocd-sync'], isCheckOfStep: true },
  ],
  ['steps', 'steps that deploy', { steps: ['http'] }],
  ['steps', 'a push, and a wait for a CI job', { steps: ['git-push', CI_JOB] }],
  ['none: unwatched', 'a push', {}],
  [
    'none: unwatched',
    'a push and a chat message',
    { steps: ['git-push', 'http'] },
  ],
  ['none: unwatched', 'a merge', { steps: ['git-merge-pr'] }],
  ['none: unwatched', 'a sync without a check', { steps: ['argocd-sync'] }],
  ['none: unwatched', 'a failed task that does not block', { task: 'Failed' }],
  [
    'none: unwatched',
    'a check that the previous version passes too',
    { check: { url: '/health' } },
  ],
  [
    'none: unwatched',
    'a Kustomization without wait',
    { report: {}, diagnosis: UNCHECKED },
  ],
  [
    'none: unwatched',
    'the event of such a Kustomization',
    { report: { diagnosis: UNCHECKED } },
  ],
  [
    'none: unwatched',
    'ready pods beside an unread Rollout',
    { report: {}, workloads: [READY], diagnosis: UNCHECKED },
  ],
  ['none: idle', 'no pods', { report: {}, workloads: [IDLE] }],
  [
    'none: idle',
    'no pods after steps that deploy',
    { steps: ['http'], report: {}, workloads: [IDLE] },
  ],
  [
    'none: oldPods',
    'a second Deployment with the old tag',
    { report: {}, workloads: [READY, OLD] },
  ],
  [
    'none: oldPods',
    'the same, despite a passed task',
    { report: {}, workloads: [READY, OLD], task: 'Succeeded' },
  ],
  [
    'none: oldPods',
    'a template whose pods stay',
    { report: {}, workloads: [{ retainsPods: 'unknown' }] },
  ],
  [
    'none: oldPods',
    'a leftover with the old tag',
    {
      report: {},
      workloads: [READY],
      diagnosis: leftover(`${REPOSITORY}:1.0`),
    },
  ],
])('returns "%s" for %s', (expected, _, situation) => {
  expect(assess(situation)).toBe(expected);
});

it.each<[boolean, string, Situation]>([
  [true, 'its workloads', { report: {}, workloads: [READY, OLD] }],
  [
    true,
    'workloads that start',
    { report: {}, workloads: [{}], status: 'Unknown' },
  ],
  [false, 'a failed probe', { report: {}, check: {}, status: 'Unknown' }],
  [
    false,
    'workloads that all have another version',
    { report: {}, workloads: [OLD], task: 'Succeeded' },
  ],
])('is observable (%s) with %s', (expected, _, situation) => {
  const snapshot = buildSnapshot(situation);
  expect(isObservable(snapshot, snapshot.pipeline.stages[0], ['2.0'])).toBe(
    expected,
  );
});
