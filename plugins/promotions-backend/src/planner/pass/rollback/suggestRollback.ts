import {
  Decision,
  Freight,
  FreightWithStatus,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineSnapshot,
  decideTogether,
  memberDecisions,
  isRejection,
  findEffect,
  objectionsTo,
  isOpen,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { findWayBack } from './findWayBack';
import { isWayBack } from './verifiedBefore';

/**
 * Returns the decision for the freight that a user would roll a stage back to:
 * the most recently deployed verified freight that precedes the current one,
 * so that a second rollback never goes forward. With several origins, it
 * prefers one that has failed, then the latest to change. A set is rolled back
 * as a whole. After a promotion that has landed and not succeeded, or a commit of a newer
 * version, the way back leads to the current freight, unless that has failed
 * too. The last resort is the baseline. A version that an approver has rejected
 * is offered only if there is no other, because an override can still release it.
 */
export function suggestRollback(options: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  now: Date;
  /** Entity ref of the caller. Optional. */
  actor?: string;
  /** ID of the current freight to roll back from. Optional. */
  from?: string;
  /** Excludes freight as a rollback target. */
  avoid?: (freight: Freight) => boolean;
}): Decision | undefined {
  const { snapshot, stage, now, actor, from, avoid } = options;
  const members = findBestWayBack(snapshot, stage, {
    from,
    accepts: it => isWayBack(snapshot, stage, it) && !avoid?.(it),
  });
  const decision =
    members && decideTogether({ snapshot, stage, members, now, actor });
  const rejected = (decision ? memberDecisions(decision) : [])
    .filter(({ requirements }) => requirements.filter(isOpen).some(isRejection))
    .map(({ freight }) => freight)
    // Do not look for an alternative if the way back leads to the current freight.
    .filter(
      id =>
        !snapshot.current.some(
          it => it.stage === stage.name && it.freight === id,
        ),
    );
  if (rejected.length === 0) {
    return decision;
  }
  const avoidsMore = (it: Freight) =>
    rejected.includes(it.id) || Boolean(avoid?.(it));
  return suggestRollback({ ...options, avoid: avoidsMore }) ?? decision;
}

/** Passes over a version with an objection, if the same origins have one without. */
function findBestWayBack(
  ...[snapshot, stage, options]: Parameters<typeof findWayBack>
) {
  const isLastResort = (it: FreightWithStatus) =>
    findEffect(objectionsTo(snapshot, stage, it), 'wayBack', 'lastResort');
  const nearest = findWayBack(snapshot, stage, options);
  if (!nearest?.some(isLastResort)) {
    return nearest;
  }
  const good = findWayBack(snapshot, stage, {
    ...options,
    accepts: it => options.accepts(it) && !isLastResort(it),
  });
  return good?.some(it => it.origin === nearest[0].origin) ? good : nearest;
}
