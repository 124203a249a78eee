import {
  Board,
  BoardStage,
  Condition,
  TargetState,
  freightVersion,
} from '@promotions/backstage-plugin-promotions-common';
import { withFindings } from '../../../plugins/promotions/src/__testUtils__/build/findings';
import { DIALOG, Screen, simulate, tabOf } from './Screen';
import { incident } from './situations';

type Workload = NonNullable<Condition['workloads']>[number];

interface Target {
  report: Partial<TargetState>;
  workload: Partial<Workload>;
  health?: Partial<Condition>;
}

const TAB = tabOf('lookbook');
const REPOSITORY = 'registry.example.com/lookbook';
const CRASH = 'Deployment web has 0 of 3 new pods ready (CrashLoopBackOff).';
const image = (tag: string) => [`${REPOSITORY}:${tag}`];
const oldPods = (tag: string) => ({
  images: image(tag),
  ready: 3,
  total: 3,
  isOld: true,
});
const crashingPods = (tag: string) => ({
  images: image(tag),
  ready: 0,
  total: 1,
  reason: 'CrashLoopBackOff',
});

/** Builds stages whose workloads are visible, as changes to the incident's prod, which has 1.1.0. */
function buildStages(board: Board) {
  const prod = board.stages.find(({ name }) => name === 'prod')!;
  const [, bad, good] = board.freight.map(({ id }) => id);
  const ago = (minutes: number) =>
    new Date(Date.parse(board.at) - minutes * 60_000).toISOString();
  const lastPromotion = {
    ...prod.lastPromotion!,
    createdAt: ago(5),
    startedAt: ago(5),
    finishedAt: ago(4),
    landing: { state: 'landed' as const, at: ago(4), failing: [] },
  };
  const stage = (
    name: string,
    targets: Record<string, Target>,
    changes: Partial<BoardStage> = {},
  ): BoardStage => ({
    ...prod,
    name,
    serving: undefined,
    findings: [],
    investigation: undefined,
    upstreams: [],
    suggestion: undefined,
    freezes: [],
    tasks: [],
    lastPromotion,
    current: [{ ...prod.current[0], since: ago(4) }],
    rollback: { ...prod.rollback!, verdict: 'Eligible', requirements: [] },
    links: [{ title: 'Argo CD', url: 'https://argocd.example.com' }],
    requiredTargets: Object.keys(targets).length,
    targets: Object.entries(targets).map(([target, { report }]) => ({
      name: target,
      labels: {},
      state: {
        stage: name,
        target,
        at: ago(3),
        receivedAt: ago(3),
        revision: '4e1c0aa7',
        freight: bad,
        drift: false,
        phase: 'Succeeded',
        ...report,
      },
    })),
    conditions: Object.entries(targets).map(([target, it]) => ({
      type: 'Healthy',
      stage: name,
      target,
      source: 'probe:argocd',
      status: 'True',
      observedAt: board.at,
      lastTransitionAt: ago(3),
      workloads: [
        {
          owner: target,
          kind: 'Deployment',
          name: 'web',
          images: image('1.1.0'),
          state: 'rolledOut',
          ...it.workload,
        },
      ],
      ...it.health,
    })),
    ...changes,
  });
  const run = (fields: Partial<BoardStage['run']>) => ({
    run: {
      ...prod.run!,
      state: 'Progressing',
      deploy: 'Progressing',
      verification: 'Pending',
      promotionTasks: 'Pending',
      startedAt: ago(4),
      finishedAt: undefined,
      ...fields,
    } as const,
  });
  const arriving = (pods: NonNullable<Workload['pods']>[number]): Target => ({
    report: { phase: 'Started', running: good },
    workload: {
      state: 'progressing',
      replicas: 3,
      pods: [oldPods('1.0.0'), pods],
    },
    health: {
      status: 'Unknown',
      message: 'Application lookbook is Progressing.',
      diagnosis: { health: 'notReady' },
    },
  });
  const message = `${CRASH} Application lookbook is Degraded.`;
  const failed = (from: string, to: string, report: Target['report']) =>
    ({
      report: { phase: 'Failed', unhealthySince: ago(3), message, ...report },
      workload: {
        images: image(to),
        state: 'failed',
        replicas: 3,
        pods: [oldPods(from), crashingPods(to)],
      },
      health: { status: 'False', message },
    }) satisfies Target;
  const failure = {
    state: 'Failed',
    deploy: 'Failed',
    finishedAt: ago(2),
  } as const;
  return {
    crashing: [
      stage(
        'starting',
        { eu: arriving({ images: image('1.1.0'), ready: 1, total: 2 }) },
        run({ message: 'Deployment web has 1 of 3 new pods ready.' }),
      ),
      stage(
        'before-deadline',
        { eu: arriving(crashingPods('1.1.0')) },
        run({ message: CRASH }),
      ),
      stage(
        'after-deadline',
        { eu: failed('1.0.0', '1.1.0', { running: good }) },
        run(failure),
      ),
      stage(
        'rollback',
        { eu: failed('1.1.0', '1.0.0', { freight: good, running: bad }) },
        {
          ...run({ ...failure, freight: good }),
          current: [{ ...prod.current[0], freight: good, since: ago(4) }],
          lastPromotion: {
            ...lastPromotion,
            freight: [good],
            rollback: { from: [bad] },
          },
          rollback: undefined,
        },
      ),
    ],
    resting: [
      stage('settled', { eu: { report: {}, workload: {} } }),
      stage('not-synced', {
        eu: {
          report: {},
          workload: { outOfSync: 'behind', imagesInGit: image('1.2.0') },
        },
      }),
      stage('idle', { eu: { report: {}, workload: { state: 'idle' } } }),
      stage(
        'two-regions',
        {
          eu: { report: {}, workload: {} },
          us: {
            report: { freight: good },
            workload: { images: image('1.0.0') },
          },
        },
        {
          ...run({}),
          external: true,
          current: [{ ...prod.current[0], external: { firstSighting: true } }],
          lastPromotion: undefined,
          rollback: undefined,
        },
      ),
    ],
  };
}

/** Replaces the stages, and gives each version the image that their workloads name. */
function simulateStages(group: keyof ReturnType<typeof buildStages>) {
  return simulate<Board>(/\/board$/, board => {
    const freight = board.freight.map(it => ({
      ...it,
      artifacts: [
        {
          kind: 'image' as const,
          name: 'lookbook',
          repository: REPOSITORY,
          tag: freightVersion(it),
        },
      ],
    }));
    const stages = buildStages(board)[group].map((stage, index, all) => ({
      ...stage,
      upstreams: index % 2 > 0 ? [all[index - 1].name] : [],
    }));
    return withFindings({ ...board, freight, stages });
  });
}

/** Stages in which what serves differs from git or from the last release. */
export const servingScreens: Screen[] = [
  {
    name: 'serving crashing releases',
    path: incident(TAB),
    mockApi: simulateStages('crashing'),
    ready: 'text=Roll back from 1.1.0',
    isPictured: true,
  },
  {
    name: 'serving stages at rest',
    path: incident(TAB),
    mockApi: simulateStages('resting'),
    ready: 'text=scaled to zero',
    isPictured: true,
  },
  {
    name: 'serving panel',
    path: incident(`${TAB}?stage=after-deadline&view=now`),
    mockApi: simulateStages('crashing'),
    act: page => page.getByText('3 pods ready').scrollIntoViewIfNeeded(),
    ready: `${DIALOG} >> text=3 pods ready`,
  },
];
