import {
  IncomingDeployment,
  PipelineSnapshot,
  TargetReport,
  TargetState,
} from '../../model';
import { commitOf } from '../../versions';

/**
 * Whether two states of a target show the same finished deployment. Each commit
 * to a shared branch causes such a report for every target.
 */
export function isSameDeployment(
  stored: TargetState | undefined,
  next: TargetState | undefined,
): boolean {
  return (
    isResolved(stored) &&
    !!next &&
    statusOf(next) === statusOf(stored) &&
    // For the same commit, it is another attempt that has failed.
    (next.phase === 'Succeeded' ||
      (next.message === stored.message && next.revision !== stored.revision))
  );
}

/**
 * Returns the state that the event would repeat if its commit has the same
 * version. Undefined while the stage has a release in progress, which may wait
 * for exactly that report.
 */
export function stateToRepeat(
  { targets, promotions, runs }: PipelineSnapshot,
  { stage, target, phase, revision = '' }: IncomingDeployment,
): TargetState | undefined {
  const stored = targets.find(it => it.stage === stage && it.target === target);
  const isReleasing =
    promotions.some(it => it.stage === stage && it.phase === 'Running') ||
    runs.some(it => it.stage === stage && it.state === 'Progressing');
  return isResolved(stored) &&
    phase === stored.phase &&
    commitOf(revision) !== undefined &&
    !isReleasing
    ? stored
    : undefined;
}

function isResolved(state: TargetState | undefined): state is TargetState {
  return (
    state?.phase !== 'Started' && (state?.freight ?? state?.value) !== undefined
  );
}

/** Serializes the status of a target, omitting revisions, times and messages. */
function statusOf(state: TargetState): string {
  const reports: TargetReport[] = [state, ...(state.reports ?? [])];
  return JSON.stringify(
    reports.map(it => [
      it.phase,
      it.freight,
      it.value,
      it.drift,
      it.expected,
      it.imageMatch,
    ]),
  );
}
