import {
  IncomingDeployment,
  PendingEvent,
  PipelineSnapshot,
  TargetState,
} from '../../model';
import { allReports } from '../../execution/lifecycle/targetReports';
import { commitOf } from '../../versions';
import { acceptDeployment } from './accept';

/**
 * Whether a report only repeats the finished deployment of its target. Each
 * commit to a shared branch causes such a report for every target. None does
 * while the stage has a release in progress, which may wait for exactly that
 * report.
 *
 * @param next - the target's state after the report
 */
export function isRepeat(
  { targets, promotions, runs }: PipelineSnapshot,
  { stage, target, phase, revision = '' }: IncomingDeployment,
  next: TargetState,
): boolean {
  const stored = targets.find(it => it.stage === stage && it.target === target);
  return (
    phase !== 'Started' &&
    stored?.phase === phase &&
    (stored.freight ?? stored.value) !== undefined &&
    commitOf(revision) !== undefined &&
    hasSameStatus(stored, next) &&
    // For the same commit, it is another attempt that has failed.
    (next.phase === 'Succeeded' ||
      (next.message === stored.message && next.revision !== stored.revision)) &&
    !promotions.some(it => it.stage === stage && it.phase === 'Running') &&
    !runs.some(it => it.stage === stage && it.state === 'Progressing')
  );
}

/**
 * Returns the target's state after a repeat that needs no pass. Rules use the
 * time of a failure, and of a target that has left its promoted version.
 */
export function quietRepeat(
  snapshot: PipelineSnapshot,
  event: PendingEvent,
): TargetState | undefined {
  const { sender, receivedAt } = event;
  const now = new Date(receivedAt);
  const { target } = acceptDeployment({ snapshot, event, sender, now });
  return target?.phase === 'Succeeded' &&
    allReports(target).every(({ expected }) => expected === undefined) &&
    isRepeat(snapshot, event, target)
    ? target
    : undefined;
}

/** Compares two states of a target, except revisions, times and messages. */
export function hasSameStatus(a: TargetState, b: TargetState): boolean {
  const statusOf = (state: TargetState) =>
    JSON.stringify(
      allReports(state).map(it => [
        it.phase,
        it.freight,
        it.value,
        it.drift,
        it.expected,
        it.imageMatch,
        it.unhealthySince !== undefined,
        it.diagnosis,
      ]),
    );
  return statusOf(a) === statusOf(b);
}
