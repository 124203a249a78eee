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

const WHILE: Record<(typeof PHASES)[number], ReleaseState> = {
  deploy: 'Deploying',
  verification: 'Verifying',
  promotionTasks: 'Finishing',
};

/**
 * The phase of a run that has failed, if one has. A run that was superseded
 * keeps it.
 *
 * @public
 */
export function failedPhase(run: StageRun): 'deploy' | TaskPhase | undefined {
  return PHASES.find(phase => run[phase] === 'Failed');
}

/**
 * The phase that a run is in while it goes on.
 *
 * @public
 */
export function presentPhase(run: StageRun): 'deploy' | TaskPhase {
  return PHASES.find(phase => !hasPassed(run[phase])) ?? 'promotionTasks';
}

/**
 * One state for all that comes of a promotion: the worst that is true.
 *
 * @public
 */
export function releaseOutcome(options: {
  promotion: Pick<Promotion, 'phase' | 'message' | 'abortRequestedBy'>;
  /** What followed from it. */
  run?: StageRun;
  /** The promotion that took the stage back from it: why a policy did, or who did. */
  rollback?: Pick<Promotion, 'reason'> & { by?: string };
}): ReleaseOutcome {
  const { promotion, run, rollback } = options;
  if (promotion.phase === 'Aborted' && supersededBy(promotion) !== undefined) {
    return told('Superseded', promotion.message);
  }
  if (promotion.phase !== 'Succeeded' || !run) {
    return told(BEFORE_RUN[promotion.phase], promotion.message);
  }
  return {
    ...(rollback
      ? told('RolledBack', rollback.reason ?? takenBack(run, rollback.by))
      : told(stateOf(run), messageOf(run))),
    runId: run.id,
  };
}

function stateOf(run: StageRun): ReleaseState {
  if (run.state === 'Failed' || failedPhase(run)) {
    return 'Failed';
  }
  return run.state === 'Progressing' ? WHILE[presentPhase(run)] : run.state;
}

/** The promotion itself was not aborted: that is told apart. */
function messageOf({ abortedBy, message }: StageRun): string {
  return abortedBy === undefined
    ? message
    : `The checks were aborted by ${personName(abortedBy)}.`;
}

/** What had failed is still told; that all went well is not. */
function takenBack(run: StageRun, by: string | undefined): string {
  return [
    stateOf(run) === 'Failed' && messageOf(run),
    by && `It was rolled back by ${personName(by)}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

function told(state: ReleaseState, message?: string): ReleaseOutcome {
  return message ? { state, message } : { state };
}
