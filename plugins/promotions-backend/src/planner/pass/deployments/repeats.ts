import {
  IncomingDeployment,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineSnapshot,
  commitOf,
  allReports,
} from '@promotions/backstage-plugin-promotions-common/internal';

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
    // A failure is a repeat only with the same message at a new commit. At the
    // same commit, it means that another attempt has failed.
    (next.phase === 'Succeeded' ||
      (next.message === stored.message && next.revision !== stored.revision)) &&
    !promotions.some(it => it.stage === stage && it.phase === 'Running') &&
    !runs.some(it => it.stage === stage && it.state === 'Progressing')
  );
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
