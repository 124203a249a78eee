import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  isAtRest,
  isInGroup,
  isProblem,
  KnownFinding,
  released,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { hasKind, promotionOf } from '../../model/findings';

/** Whether it only says that a release is under way, as a Rollout or failing pods already do. */
function isImpliedRelease(finding: KnownFinding): boolean {
  const { runId, detailOf = '' } = finding;
  return (
    runId !== undefined &&
    hasKind(finding, 'deploying', 'rollingBack') &&
    (detailOf === 'podsFailing' || isInGroup({ kind: detailOf }, 'canary'))
  );
}

/** Distributes the findings of a stage over the parts of its card. */
export function cardFindings(stage: BoardStage) {
  const all = findingsOf(stage);
  const [first] = all;
  const promotion = all.find(it => promotionOf(stage, it));
  const lead = first === promotion || isAtRest(first) ? undefined : first;
  const upper: KnownFinding[] = [];
  const lower: KnownFinding[] = [];
  let lines = lead ? upper : lower;
  for (const finding of all.slice(1)) {
    // A finding with `detailOf` goes to the same half as the earlier finding
    // that explains it.
    if (!finding.detailOf) {
      const isUpcoming =
        finding === promotion ||
        (finding.tone === 'waiting' && !isProblem(finding));
      lines = lead && !isUpcoming ? upper : lower;
    }
    // The lower half has its own parts for promotions and requests.
    const hasOwnPart =
      finding === promotion ||
      (hasKind(finding, 'promoting') && !finding.runId) ||
      (released(finding).cause === 'blocked' && finding.promotionId);
    if (!hasOwnPart && !isAtRest(finding) && !isImpliedRelease(finding)) {
      lines.push(finding);
    }
  }
  // A promotion that has changed nothing says nothing about health.
  const health = all.find(
    it =>
      !promotionOf(stage, it) ||
      (isProblem(it) && it.kind !== 'promotionFailed'),
  );
  return {
    /** The first finding, if it belongs to the upper half. */
    lead,
    /** The finding of the running or failed promotion, in the lower half. */
    promotion,
    upper,
    lower,
    health: health ?? first,
    /** The most urgent finding of the upper half. */
    current: all.find(it => !promotionOf(stage, it)) ?? first,
  };
}
