import { Decision, Freight, PipelineSnapshot, Stage } from '../../model';
import { decideTogether } from '../../rules/decision';
import { findWayBack } from './findWayBack';
import { isWayBack } from './verifiedBefore';

/**
 * Returns the decision for the freight that a user would roll a stage back to:
 * the most recently deployed verified freight that precedes the current one,
 * so that a second rollback never goes forward. With several origins, it
 * prefers one that has failed, then the latest to change. A set is rolled back
 * as a whole. After a promotion that has landed and not succeeded, or a commit of a newer
 * version, the way back leads to the current freight, unless that has failed
 * too. The last resort is the baseline.
 *
 * @public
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
  const members = findWayBack(snapshot, stage, {
    from,
    accepts: it => isWayBack(snapshot, stage, it) && !avoid?.(it),
  });
  return members && decideTogether({ snapshot, stage, members, now, actor });
}
