import {
  reportExpecting,
  versionReported,
  own,
  compareInstants,
  ENGINE_ACTOR,
  PipelineSnapshot,
  snapshotIndex,
  isReplacedOutside,
  runningInstead,
  hasReturned,
  withMark,
  displayVersion,
  heldName,
  isOverridden,
  targetStatesOf,
  assessMove,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CurrentFreight,
  Stage,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { appendTimeline } from './appended';

/**
 * Marks the versions that a target has left for an earlier one, without a
 * promotion or a commit, as with `kubectl rollout undo` or in Argo CD's history.
 * Any other mismatch is only drift.
 *
 * @param reported - the targets that have just changed
 */
export function withClusterRollbacks<S extends PipelineSnapshot>(
  snapshot: S,
  reported: TargetState[],
): S {
  let next = snapshot;
  for (const stage of reported.some(it => it.drift)
    ? snapshot.pipeline.stages
    : []) {
    const entries = snapshot.current.filter(it => it.stage === stage.name);
    for (const state of targetStatesOf(stage, reported)) {
      for (const entry of entries) {
        next = withRollback(next, stage, entry, state);
      }
    }
  }
  return next;
}

function withRollback<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
  { freight: id, since }: CurrentFreight,
  state: TargetState,
): S {
  const index = snapshotIndex(snapshot);
  const report = reportExpecting(state, id);
  const freight = index.freight(id);
  if (!freight || !report?.drift || report.phase !== 'Succeeded') {
    return snapshot;
  }
  const { receivedAt: at } = report;
  const running = versionReported(report);
  const mark = own(freight.status.rolledBackFrom ?? {}, stage.name);
  if (
    (mark && !mark.ineffective && !hasReturned(freight.status, stage.name)) ||
    compareInstants(at, since) <= 0 ||
    // Flux undoes a failed deployment by itself, so that is no rollback by a user.
    // Argo CD does not, and its reports are recognized by having `imageMatch`.
    (index.newestRun(stage.name, id)?.deploy === 'Failed' &&
      !report.imageMatch) ||
    // The version was changed in git, and the target has only applied that commit.
    isReplacedOutside(snapshot, { stage: stage.name, freight: id }) ||
    isOverridden(report) ||
    assessMove(snapshot, stage, freight, running) !== 'back'
  ) {
    return snapshot;
  }
  const { target } = state;
  const value = heldName(snapshot, running);
  const version = displayVersion(freight);
  const place =
    stage.targets.length > 1 ? `${stage.name}/${target}` : stage.name;
  return appendTimeline(
    withMark(snapshot, [id], stage.name, {
      kind: 'cluster',
      at,
      by: `target:${target}`,
      promotionId: '',
      reason: `Target ${target} was changed to ${value}.`,
    }),
    {
      at,
      kind: 'stage.revertedOutside',
      actor: ENGINE_ACTOR,
      stage: stage.name,
      freight: id,
      message: `${place} was rolled back outside Promotions. ${runningInstead(
        value,
        version,
      )}.`,
      data: { target, value },
    },
  );
}
