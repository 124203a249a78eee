import {
  PipelineSnapshot,
  snapshotIndex,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Promotion,
  Rollback,
} from '@promotions/backstage-plugin-promotions-common';
import { isInGit } from './findWayBack';

/**
 * Updates what a user's rollback replaces when it starts. Another promotion may
 * have been running when the rollback was requested. That promotion's version
 * counts as rolled back only if it has since become current, or changed git.
 */
export function rollbackAtStart(
  snapshot: PipelineSnapshot,
  { id, stage, freight, createdAt, rollback: requested, rollbackOf }: Promotion,
): Rollback | undefined {
  if (!requested) {
    return undefined;
  }
  const { calledOff: _isRevived, ...rollback } = requested;
  if (rollbackOf !== undefined) {
    return rollback;
  }
  const index = snapshotIndex(snapshot);
  const earlier = index.promotions(stage).filter(other => other.id < id);
  const originOf = (each: string) => index.freight(each)?.origin ?? '';
  const origins = rollback.from.map(originOf);
  const arriving = earlier
    .filter(({ startedAt }) => startedAt && startedAt <= createdAt)
    .filter(({ finishedAt }) => finishedAt && finishedAt >= createdAt)
    .flatMap(other => other.freight)
    .filter(it => origins.includes(originOf(it)) && !freight.includes(it));
  const from = [...new Set([...rollback.from, ...arriving])].filter(
    each =>
      !arriving.includes(each) ||
      index.current(stage, originOf(each)) === each ||
      isInGit(snapshot, stage, each) ||
      earlier.some(it => it.desiredState && it.freight.includes(each)),
  );
  return { ...rollback, from };
}
