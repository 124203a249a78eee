import { OTHER_CHANGE } from '@promotions/backstage-plugin-promotions-common/engine';
import { ConditionReport } from '@promotions/backstage-plugin-promotions-node';
import type { RevisionMatcher } from './RevisionMatcher';

/**
 * Marks a failure that follows a change which was deployed on top of the stage's
 * version, such as another pipeline's commit to the same application.
 *
 * @param version - ID of the version that the stage should run
 */
export async function attributeFailure(
  matcher: Pick<RevisionMatcher, 'isCurrent' | 'isPromoted'>,
  place: Parameters<RevisionMatcher['isCurrent']>[0],
  report: ConditionReport,
  version: string | undefined,
): Promise<ConditionReport> {
  const { status, message = '', lastChange } = report;
  if (status !== 'False' || !lastChange) {
    return report;
  }
  const { from, to, promotionId } = lastChange;
  const added = to
    .map(({ revision }) => revision)
    .filter(revision => !from.some(item => item.revision === revision));
  const isOther =
    added.length > 0 &&
    (await matcher.isCurrent(place, from, version)) &&
    !(await matcher.isPromoted(place, added, promotionId));
  return isOther
    ? {
        ...report,
        reason: OTHER_CHANGE,
        message: `${message} ${added.join(
          ' and ',
        )} was deployed after this version.`.trim(),
      }
    : report;
}
