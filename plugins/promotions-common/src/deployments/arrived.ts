import { PipelineSnapshot, PromotedRevision, TargetState } from '../model';
import { leftFor } from './meaning';
import { reportAbout } from './reports';

/**
 * What a promotion has left for a target, where all of it was there before:
 * nobody has anything to deploy, and so nobody will report it. Undefined where
 * it has changed something, or has left nothing that it told.
 *
 * @public
 */
export function hasArrived(
  snapshot: Pick<PipelineSnapshot, 'left'>,
  place: { stage: { name: string }; target: string },
  promotionId: string,
): PromotedRevision | undefined {
  const own = leftFor(snapshot, place).filter(
    one => one.promotionId === promotionId,
  );
  return own.every(({ unchanged }) => unchanged) ? own[0] : undefined;
}

/**
 * Whether the revision was written by an earlier promotion that the target has
 * not deployed yet. Finding nothing to change then does not mean that it runs.
 *
 * @internal
 */
export function isStillOnItsWay(
  snapshot: Pick<PipelineSnapshot, 'left'>,
  place: { stage: { name: string }; target: string },
  { repository, branch }: PromotedRevision,
  known: TargetState | undefined,
): boolean {
  const writes = leftFor(snapshot, place).filter(
    one => one.repository === repository && one.branch === branch,
  );
  const change = writes.find(({ unchanged }) => !unchanged);
  if (!change || (known && known.freight === undefined)) {
    return false;
  }
  const since = writes.slice(0, writes.indexOf(change) + 1);
  return !since.some(({ freight }) => known && reportAbout(known, freight));
}
