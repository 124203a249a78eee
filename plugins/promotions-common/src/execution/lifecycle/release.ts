import {
  Promotion,
  ReleaseOutcome,
  ReleaseState,
  StageRun,
  TaskPhase,
} from '../../model';
import { supersededBy } from '../steps/superseding';
import { instantName, personName } from '../../lib/sentences';
import { compareInstants, compareText } from '../../lib/time/instant';
import { hasPassed } from './phase';
import { promotionOfRun } from './redeploy';
import {
  classifyAttempt,
  failedPhase,
  RUN_PHASES,
  RunPhase,
} from '../attempts/classifyAttempt';

/** The state of a promotion that has not failed, and has no run. */
const BEFORE_RUN: Partial<Record<Promotion['phase'], ReleaseState>> = {
  Pending: 'Waiting',
  Running: 'Promoting',
  Succeeded: 'Succeeded',
  Aborted: 'Aborted',
};

const STATE_BY_PHASE: Record<RunPhase, ReleaseState> = {
  deploy: 'Deploying',
  verification: 'Verifying',
  promotionTasks: 'Finishing',
};

const IN_PROGRESS: ReleaseState[] = [
  'Waiting',
  'Promoting',
  ...Object.values(STATE_BY_PHASE),
];

/** Whether a release is still waiting or running. */
export function isReleaseInProgress(
  state: ReleaseState,
): state is 'Waiting' | 'Promoting' | 'Deploying' | 'Verifying' | 'Finishing' {
  return IN_PROGRESS.includes(state);
}

/** Returns the current phase of a run in progress. */
export function presentPhase(run: StageRun): 'deploy' | TaskPhase {
  return RUN_PHASES.find(phase => !hasPassed(run[phase])) ?? 'promotionTasks';
}

/**
 * Returns the run that decides the outcome of a promotion: the worst among its
 * members. Freight that was already current starts no run, so its earlier one
 * counts; see `withRedeployment`.
 */
export function releaseRun(
  promotion: Pick<
    Promotion,
    'id' | 'phase' | 'stage' | 'freight' | 'finishedAt'
  >,
  runs: readonly StageRun[],
): StageRun | undefined {
  const { id, phase, stage, finishedAt } = promotion;
  if (phase !== 'Succeeded') {
    return undefined;
  }
  const newestFirst = runs
    .filter(run => run.stage === stage)
    .sort(
      (a, b) =>
        compareInstants(b.startedAt, a.startedAt) || compareText(b.id, a.id),
    );
  const deciding = promotion.freight.map(freight => {
    const ofFreight = newestFirst.filter(run => run.freight === freight);
    return (
      ofFreight.find(run => run.promotionId === id) ??
      ofFreight.find(
        run => finishedAt && compareInstants(run.startedAt, finishedAt) <= 0,
      )
    );
  });
  // Among equals, the newest run of a set owns its tasks.
  return newestFirst
    .filter(run => deciding.includes(run))
    .sort((a, b) => severity(b) - severity(a))[0];
}

function severity(run: StageRun): number {
  const order = ['Succeeded', 'Progressing', 'Superseded', 'Failed'];
  return order.indexOf(classifyAttempt({ run }) ? 'Failed' : run.state);
}

/**
 * Summarizes a promotion, its run and any rollback in one state. The worst
 * wins.
 */
export function releaseOutcome(options: {
  promotion: Pick<
    Promotion,
    'phase' | 'message' | 'abortRequestedBy' | 'problem' | 'unchanged'
  >;
  /** The run that decides the outcome. See `releaseRun`. */
  run?: StageRun;
  /**
   * The promotion that rolled it back, with the policy's reason or the user.
   */
  rollback?: Pick<Promotion, 'reason'> & { by?: string };
}): ReleaseOutcome {
  const { promotion, run, rollback } = options;
  if (promotion.phase === 'Aborted' && supersededBy(promotion) !== undefined) {
    return outcome('Superseded', promotion.message);
  }
  if (promotion.phase !== 'Succeeded' || !run) {
    const state = classifyAttempt({ promotion })
      ? 'Failed'
      : BEFORE_RUN[promotion.phase]!;
    return withProblem(outcome(state, promotion.message), promotion);
  }
  if (rollback) {
    const { reason, by } = rollback;
    // A success message would contradict the state.
    const failure = stateOf(run) === 'Failed' ? messageOf(run) : undefined;
    const summary = [failure, by && `Rolled back by ${personName(by)}.`];
    return {
      ...outcome('RolledBack', reason ?? summary.filter(Boolean).join(' ')),
      runId: run.id,
    };
  }
  const result = withProblem(outcome(stateOf(run), messageOf(run)), run);
  return {
    ...result,
    ...(promotion.unchanged && {
      message: `${describeEarlierRun(run)} ${result.message ?? ''}`.trim(),
    }),
    runId: run.id,
  };
}

function describeEarlierRun(run: StageRun): string {
  const id = promotionOfRun(run);
  const phase = hasPassed(run.deploy) ? 'verification' : 'deployment';
  const owner = id ? `of promotion ${id}` : 'that ran without a promotion';
  const at = run.finishedAt ?? run.redeployment?.at ?? run.startedAt;
  return `Nothing changed. Showing the ${phase} ${owner} (${instantName(at)}).`;
}

/** Shows what delays a release that is in progress. */
function withProblem(
  plain: ReleaseOutcome,
  { problem }: Pick<StageRun, 'problem'>,
): ReleaseOutcome {
  return problem && isReleaseInProgress(plain.state)
    ? { ...plain, message: problem.message, problem: problem.kind }
    : plain;
}

function stateOf(run: StageRun): ReleaseState {
  if (classifyAttempt({ run })) {
    return 'Failed';
  }
  return run.state === 'Progressing'
    ? STATE_BY_PHASE[presentPhase(run)]
    : run.state;
}

/** Distinguishes aborted tasks from an aborted promotion. */
function messageOf({ abortedBy, message }: StageRun): string {
  return abortedBy === undefined
    ? message
    : `Tasks aborted by ${personName(abortedBy)}.`;
}

function outcome(state: ReleaseState, message?: string): ReleaseOutcome {
  return message ? { state, message } : { state };
}

const FAILED = {
  deploy: 'deployFailed',
  verification: 'verificationFailed',
  promotionTasks: 'tasksFailed',
} as const;

export function failedState(run: StageRun) {
  return FAILED[failedPhase(run) ?? 'promotionTasks'];
}
