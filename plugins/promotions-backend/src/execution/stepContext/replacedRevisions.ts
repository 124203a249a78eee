import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { PromotedRevision } from '@promotions/backstage-plugin-promotions-common/internal';
import { appliesToTarget } from '../appliesToTarget';

type Subject = Pick<Promotion, 'id' | 'stage' | 'freight' | 'rollback'>;

/**
 * See `StepContext.replacedRevisions`. Restoring the current version after an
 * abort is not recorded as a rollback, but also replaces what was written since.
 *
 * @param written - by the pipeline's promotions, newest first
 */
export function replacedRevisions(
  written: PromotedRevision[],
  promotion: Subject | undefined,
  target: string | undefined,
): PromotedRevision[] {
  const { freight = [], rollback } = promotion ?? {};
  const earlier = writtenByOthers(written, promotion, target);
  const restored = earlier.findIndex(item => freight.includes(item.freight));
  return earlier
    .filter(
      (item, index) =>
        index < restored || rollback?.from.includes(item.freight),
    )
    .reverse();
}

/** See `StepContext.earlierRevisions`. */
export function earlierRevisions(
  written: PromotedRevision[],
  promotion: Subject | undefined,
  target: string | undefined,
): PromotedRevision[] {
  return writtenByOthers(written, promotion, target).filter(item =>
    promotion?.freight.includes(item.freight),
  );
}

function writtenByOthers(
  written: PromotedRevision[],
  promotion: Subject | undefined,
  target: string | undefined,
): PromotedRevision[] {
  return written
    .filter(it => it.stage === promotion?.stage)
    .filter(it => it.promotionId !== promotion?.id)
    .filter(appliesToTarget(target));
}
