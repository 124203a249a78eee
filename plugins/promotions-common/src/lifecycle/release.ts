import {
  Promotion,
  ReleaseOutcome,
  ReleaseState,
  StageRun,
  TaskPhase,
} from '../model';
import { supersededBy } from '../steps/superseding';
import { personName } from '../support/sentences';
import { hasPassed } from './phase';

const PHASES = ['deploy', 'verification', 'promotionTasks'] as const;

const BEFORE_RUN: Record<Promotion['phase'], ReleaseState> = {
  Pending: 'Waiting',
  Running: 'Promoting',
  Succeeded: 'Succeeded',
  Failed: 'Failed',
  Errored: 'Failed',
  Aborted: 'Aborted',
};

const STATE_BY_PHASE: Record<(typeof PHASES)[number], ReleaseState> = {
  deploy: 'Deploying',
  verification: 'Verifying',
  promotionTasks: 'Finishing',
};

/**
 * Returns the failed phase of a run, if any, even if the run was superseded.
 *
 * @public
 */
export function failedPhase(run: StageRun): 'deploy' | TaskPhase | undefined {
  return PHASES.find(phase => run[phase] === 'Failed');
}

/**
 * Returns the current phase of a run in progress.
 *
 * @public
 */
export function presentPhase(run: StageRun): 'deploy' | TaskPhase {
  return PHASES.find(phase => !hasPassed(run[phase])) ?? 'promotionTasks';
}

/**
 * Summarizes a promotion, its run and any rollback in one state. The worst
 * wins.
 *
 * @public
 */
export function releaseOutcome(options: {
  promotion: Pick<Promotion, 'phase' | 'message' | 'abortRequestedBy'>;
  /** The run that the promotion started. */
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
    return outcome(BEFORE_RUN[promotion.phase], promotion.message);
  }
  return {
    ...(rollback
      ? outcome(
          'RolledBack',
          rollback.reason ?? rollbackMessage(run, rollback.by),
        )
      : outcome(stateOf(run), messageOf(run))),
    runId: run.id,
  };
}

function stateOf(run: StageRun): ReleaseState {
  if (run.state === 'Failed' || failedPhase(run)) {
    return 'Failed';
  }
  return run.state === 'Progressing'
    ? STATE_BY_PHASE[presentPhase(run)]
    : run.state;
}

/** Distinguishes aborted checks from an aborted promotion. */
function messageOf({ abortedBy, message }: StageRun): string {
  return abortedBy === undefined
    ? message
    : `Checks aborted by ${personName(abortedBy)}.`;
}

/** Keeps a failure message, but drops a success message. */
function rollbackMessage(run: StageRun, by: string | undefined): string {
  return [
    stateOf(run) === 'Failed' && messageOf(run),
    by && `Rolled back by ${personName(by)}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

function outcome(state: ReleaseState, message?: string): ReleaseOutcome {
  return message ? { state, message } : { state };
}
