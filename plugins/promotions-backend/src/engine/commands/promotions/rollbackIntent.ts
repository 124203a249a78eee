import { ConflictError } from '@backstage/errors';
import {
  compareFreight,
  CreatePromotionRequest,
  Freight,
  freightVersion,
  Rollback,
} from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/engine';

/**
 * Decides at request time whether a promotion is a rollback. One that is not
 * can never replace a newer version, however long it waits.
 *
 * @throws ConflictError if it would be a rollback and the request sets
 * `rollback` to false
 */
export function rollbackIntent(
  snapshot: PipelineSnapshot,
  members: Freight[],
  { stage, rollback }: CreatePromotionRequest,
): Rollback | undefined {
  const find = (ids: string[], { origin }: Freight) =>
    snapshot.freight.find(
      item => item.origin === origin && ids.includes(item.id),
    );
  const currentIds = snapshot.current
    .filter(entry => entry.stage === stage)
    .map(entry => entry.freight);
  const arrivingIds = snapshot.promotions
    .filter(item => item.stage === stage && item.phase === 'Running')
    .flatMap(item => item.freight);
  const from = members.flatMap(member => {
    const current = find(currentIds, member);
    const replaced = [current, find(arrivingIds, member)].flatMap(other =>
      other && other.id !== member.id ? other : [],
    );
    if (rollback) {
      return replaced;
    }
    // Moving forward behind a newer promotion is a race, not a rollback.
    const isForward = !current || compareFreight(member, current) < 0;
    return isForward && rollback === undefined
      ? []
      : replaced.filter(other => compareFreight(other, member) < 0);
  });
  if (from.length > 0 && rollback === false) {
    throw new ConflictError(
      `${stage} has or is receiving the newer version ${freightVersion(
        from[0],
      )}. To roll back, set rollback to true.`,
    );
  }
  return from.length > 0
    ? { from: [...new Set(from.map(({ id }) => id))] }
    : undefined;
}
