import {
  Board,
  BoardStage,
  Condition,
  Decision,
  MatrixPage,
  Promotion,
  StageRun,
  StageTask,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import {
  FindingKind,
  FINDINGS,
  isOpen,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { withFindings } from '../../../plugins/promotions/src/__testUtils__/build/findings';
import { failingStage, promoteAndFail } from '../failingStage';
import { createIncident } from '../incident';
import { scene } from './scenes';
import { DIALOG, press, Screen, simulate, tabOf } from './Screen';

const TAB = tabOf('lookbook');
/** With more cards, the tab switches to their compact form. */
const CARDS_PER_PAGE = 12;
const CARDS_PER_ROW = 3;
const FAILING = {
  origin: 'chart',
  failed: true,
  message: 'The repository was not found.',
};

export const incident = scene(async demo => {
  const { pipeline, next } = await createIncident(
    demo,
    'lookbook',
    failingStage(demo, 'preview'),
  );
  await promoteAndFail(demo, pipeline, next, 'preview');
});

type Combination = 'byClaim' | 'deleted' | 'twoProblems';

/**
 * Simulates the situations, as changes to the incident's real stages. To fit
 * three pages, it omits those that differ from another only in their words.
 */
function situationsOf(
  prod: BoardStage,
  failed: Promotion,
  [next, bad, good]: string[],
): Partial<Record<FindingKind | Combination, Partial<BoardStage>>> {
  const { name: stage, conditions: unhealthy } = prod;
  const at = prod.current[0].since;
  const condition = (fields: Partial<Condition>): Condition => ({
    ...unhealthy.find(({ type }) => type === 'Healthy')!,
    observedAt: failed.createdAt,
    ...fields,
  });
  const healthy = condition({ status: 'True', downSince: undefined });
  const run = (fields: Partial<StageRun>) => ({
    run: { ...prod.run!, ...fields },
  });
  const task = (phase: StageTask['phase'], title: string, state: string) => ({
    tasks: [
      {
        id: title,
        runId: prod.run!.id,
        phase,
        title,
        state,
        round: prod.run!.round,
        blocking: true,
        message: "Step 'step-1': The server returned 500.",
      } as StageTask,
    ],
  });
  const target = (fields: Partial<TargetState>) => {
    const report = { stage, target: 'eu', at, receivedAt: at, drift: false };
    const state = { ...report, revision: '1.1.0', freight: bad, ...fields };
    return {
      requiredTargets: 1,
      targets: [{ name: 'eu', labels: {}, state: state as TargetState }],
    };
  };
  const inGit = (more: object) => ({
    desired: [
      {
        stage,
        repository: 'https://github.com/acme/deploy.git',
        branch: 'main',
        fields: [],
        freight: [good],
        ...more,
      },
    ],
  });
  const running = {
    ...failed,
    phase: 'Running',
    finishedAt: undefined,
  } as const;
  const rollback = { freight: [good], rollback: { from: [bad] } };
  const aborted = {
    ...failed,
    phase: 'Aborted',
    abortRequestedBy: 'user:default/rita',
    message: 'Aborted by rita.',
    cause: undefined,
  } as const;
  const partway = (last: Promotion) => ({
    lastPromotion: { ...last, desiredState: 'Changed' as const },
    rollback: { ...prod.rollback!, freight: bad },
  });
  const empty = { current: [], run: undefined, rollback: undefined };
  const change = {
    commit: '4e1c0aa7'.padEnd(40, '0'),
    author: 'Sam',
    committedAt: at,
    replaced: [bad],
  };
  const stall = {
    kind: 'stalled',
    since: at,
    message:
      'No progress for over 15m. Waiting for eu to report the deployment.',
    check: 'checkTargets',
  } as const;
  const earlier = new Date(Date.now() - 20 * 60_000).toISOString();
  const lost = (
    message: string,
    diagnosis: Condition['diagnosis'],
    status = 'Unknown',
  ) => ({
    conditions: [
      condition({
        status,
        message,
        diagnosis,
        lastTransitionAt: earlier,
        healthyUntil: earlier,
        downSince: diagnosis?.health && earlier,
      }),
    ],
  });
  const pullRequest = (fields: Partial<Condition>) => ({
    promotion: running,
    conditions: [
      healthy,
      condition({
        type: 'PullRequestOpen',
        status: 'True',
        source: 'promotion:git-wait-for-pr',
        observedAt: failed.finishedAt,
        url: 'https://git.example.com/acme/deploy/pull/7',
        ...fields,
      }),
    ],
  });
  const hold = {
    stage,
    origin: prod.current[0].origin,
    by: 'user:default/sam',
    at,
  };
  const automatic = { type: 'RolledBack', freight: bad };
  return {
    unhealthy: { conditions: unhealthy },
    deployFailed: {
      ...run({ state: 'Failed', deploy: 'Failed', verification: 'Pending' }),
      ...target({ phase: 'Failed', running: good, message: 'Image not found' }),
    },
    verificationFailed: {
      ...run({ state: 'Failed', verification: 'Failed' }),
      ...task('verification', 'Smoke test', 'Failed'),
      rerunnable: ['verification'],
    },
    tasksFailed: {
      ...run({ state: 'Failed', promotionTasks: 'Failed' }),
      ...task('promotionTasks', 'Changelog', 'Failed'),
      rerunnable: ['promotionTasks'],
    },
    promotionFailed: { lastPromotion: failed },
    failedPartway: partway(failed),
    rollbackFailed: {
      conditions: unhealthy,
      lastPromotion: { ...failed, ...rollback },
    },
    abortedPartway: partway(aborted),
    aborted: { lastPromotion: aborted },
    rollbackRefused: {
      conditions: [
        ...unhealthy,
        condition({
          ...automatic,
          reason: 'NotPossible',
          message: 'The rollback needs an approval.',
        }),
      ],
    },
    changedOutside: inGit({ change }),
    byClaim: inGit({
      change: { ...change, claimedPromotion: '01JGK3V9Q8ZB4T7W2M5XNRC6DE' },
    }),
    changeIneffective: inGit({
      freight: [bad],
      change: {
        ...change,
        replaced: [],
        ineffective: { tag: '1.0.0', freight: bad },
      },
    }),
    drifted: target({
      phase: 'Succeeded',
      drift: true,
      revision: 'hand-built',
      freight: undefined,
    }),
    rolledBack: {
      holds: [{ ...hold, by: 'policy:safe' }],
      conditions: [
        healthy,
        condition({ ...automatic, status: 'True', freight: next }),
      ],
      lastPromotion: {
        ...prod.lastPromotion!,
        trigger: 'policy',
        rollbackOf: next,
        reason: '1.2.0 is unhealthy (HTTP 503).',
      },
    },
    unhealthyRollout: {
      conditions: unhealthy,
      promotion: {
        ...running,
        problem: { kind: 'unhealthy', since: at, message: 'HTTP 503' },
      },
    },
    stalled: {
      ...run({
        state: 'Progressing',
        deploy: 'Progressing',
        verification: 'Pending',
        problem: stall,
      }),
      ...target({ phase: 'Started', running: good }),
    },
    promoting: {
      promotion: running,
      waitingSteps: [
        {
          waitingFor: 'window',
          message: 'Application lookbook-prod is waiting for its sync window.',
        },
      ],
    },
    rollingBack: { promotion: { ...running, ...rollback } },
    mergeBlocked: pullRequest({
      reason: 'Blocked',
      message: 'Frozen until further notice (year-end): Inventory.',
    }),
    waitingForMerge: pullRequest({}),
    notHealthyYet: {
      ...run({
        state: 'Progressing',
        deploy: 'Progressing',
        verification: 'Pending',
        message: '0 of 1 target ready (1 required).',
      }),
      conditions: [
        ...unhealthy,
        condition({
          ...automatic,
          status: 'Unknown',
          message: 'The grace period ends in 2 minutes.',
        }),
      ],
    },
    deploying: {
      ...run({
        state: 'Progressing',
        deploy: 'Progressing',
        verification: 'Pending',
        message: '0 of 1 target ready (1 required).',
      }),
      ...target({ phase: 'Started', running: good }),
    },
    verifying: {
      ...run({
        state: 'Progressing',
        verification: 'Progressing',
        message: 'Waiting for the verification task Smoke test.',
      }),
      ...task('verification', 'Smoke test', 'Progressing'),
    },
    adopted: {
      run: undefined,
      tasks: [],
      conditions: [],
      current: prod.current.map(it => ({ ...it, adoptedFrom: [] })),
    },
    verified: target({ phase: 'Succeeded', imageMatch: 'unconfirmed' }),
    notPromoted: { ...empty, ...inGit({}) },
    passesOn: { ...empty, controlFlow: true, suggestion: undefined },
    aborting: {
      promotion: { ...running, abortRequestedBy: 'user:default/ada' },
    },
    notReady: lost('0 of 3 pods are ready.', { health: 'notReady' }),
    noResponse: lost('The connection was refused.', { health: 'noResponse' }),
    healthUnknown: lost('Application lookbook-prod was not found.', undefined),
    outage: lost('Its API returned HTTP 401.', { outage: 'Cluster eu' }),
    deleted: lost(
      'Deployment lookbook is missing.',
      { missing: true },
      'False',
    ),
    twoProblems: {
      ...inGit({ change }),
      conditions: unhealthy,
      holds: [{ ...hold, cause: 'outsideChange' }],
    },
    mergeConflict: pullRequest({
      reason: 'Conflict',
      message: 'It conflicts with main.',
    }),
    notDeployed: {
      ...partway(failed),
      ...inGit({ freight: failed.freight }),
      ...target({ phase: 'Succeeded' }),
    },
    originFailing: {
      requests: prod.requests.map(it => ({
        ...it,
        origin: FAILING.origin,
        sources: { ...it.sources, direct: true },
      })),
      holds: [{ ...hold, reason: 'Until the fair is over' }],
    },
  };
}

function withoutFreeze(decision: Decision | undefined): Decision | undefined {
  const requirements = decision?.requirements.filter(
    ({ kind }) => kind !== 'freeze',
  );
  const verdict = requirements?.some(isOpen) ? 'Blocked' : 'Eligible';
  return decision && requirements && { ...decision, requirements, verdict };
}

/** Replaces the stages with one page of situations, which give them their names. */
function gallery(page: number, isFrozen: boolean) {
  return simulate<Board>(/\/board$/, board => {
    const [prod, preview] = ['prod', 'preview'].map(name =>
      board.stages.find(stage => stage.name === name)!,
    );
    const base: BoardStage = {
      ...prod,
      // `withFindings` derives them from the simulated facts.
      serving: undefined,
      findings: [],
      investigation: undefined,
      conditions: prod.conditions
        .filter(({ type }) => type === 'Healthy')
        .map(condition => ({
          ...condition,
          status: 'True',
          message: '',
          downSince: undefined,
        })),
      ...(!isFrozen && {
        freezes: [],
        rollback: withoutFreeze(prod.rollback),
        suggestion: withoutFreeze(prod.suggestion),
      }),
    };
    const ids = board.freight.map(({ id }) => id);
    const situations = Object.entries(
      situationsOf(
        { ...base, conditions: prod.conditions },
        preview.lastPromotion!,
        ids,
      ),
    ).slice(page * CARDS_PER_PAGE, (page + 1) * CARDS_PER_PAGE);
    const stages = situations.map(([name, changes], index) => ({
      ...base,
      ...changes,
      name,
      upstreams: index % CARDS_PER_ROW > 0 ? [situations[index - 1][0]] : [],
    }));
    return withFindings({
      ...board,
      stages,
      originNotes: page === 2 ? [FAILING] : [],
    });
  });
}

/** Replaces the stages with an external dev before an owned prod, and the findings of external stages. */
const externalStages = simulate<Board>(/\/board$/, board => {
  const prod = board.stages.find(({ name }) => name === 'prod')!;
  const [next] = board.freight;
  const { since: at } = prod.current[0];
  const owned: BoardStage = {
    ...prod,
    serving: undefined,
    findings: [],
    investigation: undefined,
    conditions: [],
    healthy: [],
    freezes: [],
    upstreams: ['dev'],
    rollback: undefined,
    suggestion: { ...prod.suggestion!, verdict: 'Eligible', requirements: [] },
  };
  const external = (
    name: string,
    report?: Partial<TargetState>,
  ): BoardStage => ({
    ...owned,
    name,
    external: true,
    environment: undefined,
    upstreams: [],
    current: [],
    run: undefined,
    tasks: [],
    suggestion: undefined,
    lastPromotion: undefined,
    autoPromotion: { enabled: false, message: '' },
    requiredTargets: 1,
    targets: [
      {
        name: 'eu',
        labels: {},
        state: report && {
          stage: name,
          target: 'eu',
          at,
          receivedAt: at,
          revision: '4.0.0',
          value: '4.0.0',
          phase: 'Succeeded',
          drift: true,
          ...report,
        },
      },
    ],
  });
  const commit = {
    repository: 'https://github.com/acme/deploy.git',
    branch: 'main',
    commit: '4e1c0aa7'.padEnd(40, '0'),
    author: 'fluxcdbot',
  };
  const dev = {
    ...external('dev'),
    targets: [],
    run: { ...prod.run!, freight: next.id },
    current: [{ ...prod.current[0], freight: next.id, external: { commit } }],
  };
  const stages: BoardStage[] = [
    dev,
    owned,
    external('notReported'),
    { ...external('unknownVersion', {}), upstreams: ['notReported'] },
    {
      ...external('unknown-version-failed', {
        phase: 'Failed',
        message: 'The migration hook failed.',
      }),
      upstreams: ['unknownVersion'],
    },
  ];
  return withFindings({ ...board, stages });
});

const IN_FLEET: FindingKind[] = [
  'notReady',
  'verificationFailed',
  'mergeConflict',
  'stalled',
  'outage',
  'waitingForMerge',
];

/** Gives the last stage of each row that has a version one of these findings. */
const fleet = simulate<MatrixPage>(/\/matrix$/, page => {
  page.items
    .flatMap(
      ({ cells }) =>
        cells
          .flatMap(cell => cell.stages)
          .findLast(it => it.current.length > 0) ?? [],
    )
    .forEach((stage, index) => {
      const kind = IN_FLEET[index % IN_FLEET.length];
      stage.findings = [{ kind, tone: FINDINGS[kind].tone, needs: 'owners' }];
    });
  return page;
});

/** Takes every second `prod` stage out of production. */
const partlyAssigned = simulate<MatrixPage>(/\/matrix$/, page => {
  page.items
    .flatMap(row => row.cells)
    .filter(it => it.environment === 'production')
    .filter(it => `${it.stages.map(({ name }) => name)}` === 'prod')
    .filter((_, index) => index % 2 === 0)
    .forEach(cell => {
      cell.environment = 'prod';
      cell.stages[0].noEnvironment = true;
    });
  const others = page.columns.filter(({ name }) => name !== 'prod');
  return {
    ...page,
    columns: [...others, { name: 'prod' }],
    stagesWithoutEnvironment: [...page.stagesWithoutEnvironment!, 'prod'],
  };
});

/** Every situation of a stage, alone and during a freeze, and the ways out. */
export const situationScreens: Screen[] = [
  ...[false, true].flatMap(isFrozen =>
    ['text=Continues at', '[data-stage=stalled]', '[data-stage=outage]'].map(
      (ready, page) => ({
        name: `situations ${page + 1}${isFrozen ? ' during a freeze' : ''}`,
        path: incident(TAB),
        mockApi: gallery(page, isFrozen),
        ready,
        isPictured: true,
      }),
    ),
  ),
  {
    name: 'situations overview card',
    path: incident('/catalog/default/component/lookbook'),
    mockApi: gallery(2, false),
    ready: 'text=Not responding',
  },
  {
    name: 'situations external stages',
    path: incident(TAB),
    mockApi: externalStages,
    ready: '[data-stage=dev] >> text=Deployed by another tool',
  },
  {
    name: 'situations removed stage',
    path: incident(TAB),
    mockApi: simulate<Board>(/\/board$/, board => ({
      ...board,
      inRemovedStages: [
        {
          promotionId: 'p1',
          stage: 'canary',
          message:
            'canary was removed from the pipeline, but the rollback of canary to 1.0.0 has not ended.',
        },
      ],
    })),
    ready: 'text=was removed from the pipeline',
  },
  {
    name: 'situations fleet',
    path: incident('/promotions'),
    mockApi: fleet,
    act: press(/^Show all/),
    ready: 'role=region[name="Needs attention"] >> text=Not ready',
  },
  {
    name: 'situations fleet with unassigned stages',
    path: '/promotions',
    mockApi: partlyAssigned,
    // Billing's `prod` has an environment of its own.
    act: page =>
      page
        .getByRole('link', { name: 'Billing', exact: true })
        .first()
        .waitFor(),
    ready: 'text="No environment"',
  },
  {
    name: 'situations panel',
    path: incident(`${TAB}?stage=failedPartway&view=now`),
    mockApi: gallery(0, true),
    ready: `${DIALOG} >> text=may be partly deployed`,
  },
  {
    name: 'situations panel with conditions',
    path: incident(`${TAB}?stage=notHealthyYet&view=conditions`),
    mockApi: gallery(1, false),
    ready: `${DIALOG} >> text=Last reported`,
  },
  {
    name: 'situations what changed',
    path: incident(`${TAB}?stage=prod&view=now`),
    ready: `${DIALOG} >> text=Is a rollback justified?`,
  },
  {
    name: 'situations help',
    path: incident(`${TAB}?stage=prod&view=help`),
    ready: `${DIALOG} [role=tabpanel] h3`,
  },
  {
    name: 'situations requested rollback',
    path: incident(TAB),
    act: press('Roll back to 1.0.0 in prod'),
    ready: `${DIALOG} >> text=Needs an override`,
  },
  {
    name: 'situations override',
    user: 'sam',
    path: incident(TAB),
    act: press('Roll back to 1.0.0 in prod'),
    ready: `${DIALOG} >> text=Override and roll back`,
  },
];
