import {
  Promotion,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import {
  releaseLabel,
  releaseOf,
  releaseStatus,
  releaseTone,
} from '../../model/release';
import { StatusBadge } from '../../ui';

/** The state of a promotion, including its deployment and verification. */
export function ReleaseBadge(props: {
  promotion: Promotion & { run?: StageRun };
  isRollback: boolean;
}) {
  const t = useTexts();
  const { promotion, isRollback } = props;
  const { outcome } = releaseOf(promotion, promotion.run);
  const status = releaseStatus(outcome, promotion);
  return (
    <StatusBadge tone={releaseTone(status)}>
      {t(releaseLabel(status, isRollback))}
    </StatusBadge>
  );
}
