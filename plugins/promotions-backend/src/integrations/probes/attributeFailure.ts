import { Condition } from '@promotions/backstage-plugin-promotions-common';
import {
  OTHER_CHANGE,
  targetHealth,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { ConditionReport } from '@promotions/backstage-plugin-promotions-node';
import type { RevisionMatcher } from '../reportResolver/RevisionMatcher';
import {
  findEarlierCommits,
  findLaterCommits,
} from '../reportResolver/suspectCommits';

/** A failure that starts later than this after a change is not blamed on it. */
const MAX_DELAY_MS = 30 * 60_000;
/** The time of a change comes from the cluster's clock. */
const CLOCK_SKEW_MS = 30_000;

/**
 * Marks a failure that follows a change which was deployed on top of the stage's
 * version, such as another pipeline's commit to the same application.
 * After a release, it names the commits that came with the version.
 *
 * @param version - ID of the version that the stage should run
 */
export async function attributeFailure(
  matcher: Pick<RevisionMatcher, 'isCurrent' | 'isPromoted' | 'findCommits'>,
  place: Parameters<RevisionMatcher['isCurrent']>[0],
  report: ConditionReport,
  version: string | undefined,
): Promise<ConditionReport> {
  const { status, message = '', lastChange, diagnosis } = report;
  if (
    !lastChange ||
    (status !== 'False' && targetHealth(report) !== 'notReady')
  ) {
    return report;
  }
  const { from, to, promotionId, unchanged } = lastChange;
  const added = to
    .map(({ revision }) => revision)
    .filter(revision => !from.some(item => item.revision === revision));
  const isOther =
    added.length > 0 &&
    (await matcher.isCurrent(place, from, version)) &&
    !(await matcher.isPromoted(place, added, promotionId));
  if (!isOther) {
    const earlierCommits = await matcher.findCommits(
      findEarlierCommits,
      place,
      lastChange,
    );
    return Array.isArray(earlierCommits) && earlierCommits.length > 0
      ? { ...report, diagnosis: { ...diagnosis, earlierCommits } }
      : report;
  }
  // No commit explains a resource that was deleted.
  const isSuspect = !unchanged && !diagnosis?.missing;
  const found = isSuspect
    ? await matcher.findCommits(findLaterCommits, place, lastChange)
    : undefined;
  const commits = found === 'unreadable' ? added : found ?? [];
  const named = commits.length > 0 ? commits : added;
  return {
    ...report,
    ...(commits.length > 0 && { diagnosis: { ...diagnosis, commits } }),
    ...(status === 'False' && {
      reason: OTHER_CHANGE,
      message: `${message} ${named.join(
        ' and ',
      )} was deployed after this version.`.trim(),
    }),
  };
}

/**
 * Keeps the suspected commits only if the failure started soon after their
 * deployment. A change during a failure keeps the earlier suspects.
 */
export function withTimelyCommits(
  condition: Condition,
  stored: Condition | undefined,
  changedAt: string | undefined,
): Condition {
  if (!condition.diagnosis?.commits || !changedAt) {
    return condition;
  }
  const failedAt = stored?.downSince ?? condition.observedAt;
  const delay = Date.parse(failedAt) - Date.parse(changedAt);
  if (delay >= -CLOCK_SKEW_MS && delay <= MAX_DELAY_MS) {
    return condition;
  }
  const { commits: late, ...rest } = condition.diagnosis;
  const commits = delay < 0 && stored?.diagnosis?.commits;
  const diagnosis = { ...rest, ...(commits && { commits }) };
  return {
    ...condition,
    ...(commits && {
      message: condition.message?.replace(
        `${late.join(' and ')} was deployed`,
        `${commits.join(' and ')} was deployed`,
      ),
    }),
    diagnosis: Object.keys(diagnosis).length > 0 ? diagnosis : undefined,
  };
}
