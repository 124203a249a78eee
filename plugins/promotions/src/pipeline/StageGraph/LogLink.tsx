import { Link } from '@backstage/ui';
import {
  findingsOf,
  isProblem,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';
import { CardPartProps } from './props';
import styles from './StageCard.module.css';

/** Links to the page of a promotion, unless the app disables that page. */
export function LogLink(props: {
  promotionId: string;
  /** Display name of the freight. */
  freight: string;
  stage: string;
}) {
  const t = useTexts();
  const { promotionId, freight, stage } = props;
  const href = useRunHref()(promotionId);
  return href ? (
    <Link
      href={href}
      variant="body-small"
      className={styles.link}
      aria-label={t('graph.openRunOf', { freight, stage })}
    >
      {t('graph.openRun')}
    </Link>
  ) : null;
}

/** Links to the log of a deployment or verification that has a problem. */
export function RunLogLink({
  stage,
  nameOf,
}: Pick<CardPartProps, 'stage' | 'nameOf'>) {
  const finding = findingsOf(stage).find(it => it.runId && isProblem(it));
  return finding?.promotionId ? (
    <LogLink
      promotionId={finding.promotionId}
      freight={finding.freight.map(nameOf).join(', ')}
      stage={stage.name}
    />
  ) : null;
}
