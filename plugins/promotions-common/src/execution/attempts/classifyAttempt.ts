import { FreightStatus, Promotion, StageRun } from '../../model';
import { own } from '../../lib/own';

/** The phases of a stage run, in order. */
export const RUN_PHASES = ['deploy', 'verification', 'promotionTasks'] as const;

export type RunPhase = (typeof RUN_PHASES)[number];

/** One try to release a version to a stage. Another tool's deployment has no promotion. */
export interface Attempt {
  promotion?: Pick<Promotion, 'phase'>;
  /** The stage run that followed the promotion. */
  run?: StageRun;
}

export interface AttemptFailure {
  /** `steps` are those of the promotion. */
  phase: 'steps' | RunPhase;
  /** The name of that phase in the API. */
  what: (typeof FAILURE_KINDS)[keyof typeof FAILURE_KINDS];
  /** Whether a user aborted the run, so that the failure says nothing about the version. */
  isAborted: boolean;
}

const FAILURE_KINDS = {
  steps: 'promotion',
  deploy: 'deployment',
  verification: 'verification',
  promotionTasks: 'tasks',
} as const;

/**
 * Decides whether an attempt has failed, and where. Findings, automatic rollback,
 * candidates, outcomes and the delivery metrics are projections of this answer.
 *
 * A run keeps the results of its phases when it is superseded, and so stays failed.
 */
export function classifyAttempt({
  promotion,
  run,
}: Attempt): AttemptFailure | undefined {
  const hasStepFailed =
    promotion?.phase === 'Failed' || promotion?.phase === 'Errored';
  const phase = hasStepFailed ? 'steps' : run && failedPhase(run);
  return (
    phase && {
      phase,
      what: FAILURE_KINDS[phase],
      isAborted: !hasStepFailed && run?.abortedBy !== undefined,
    }
  );
}

/** Returns the phase in which a run failed, if it did. */
export function failedPhase(run: StageRun): RunPhase | undefined {
  return (
    RUN_PHASES.find(phase => run[phase] === 'Failed') ??
    (run.state === 'Failed' ? 'promotionTasks' : undefined)
  );
}

/** Whether a run has failed without a user's abort. */
export function hasFailedByItself(run: StageRun | undefined): boolean {
  return classifyAttempt({ run })?.isAborted === false;
}

/**
 * Whether a run has failed, or had failed before a rerun that was then superseded.
 * A rerun resets the phases, so only the missing verification shows that failure.
 */
export function hasRunFailed(run: StageRun, status: FreightStatus): boolean {
  return (
    classifyAttempt({ run }) !== undefined ||
    (run.state === 'Superseded' &&
      run.round > 1 &&
      !own(status.verifiedIn, run.stage))
  );
}
