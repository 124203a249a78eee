import {
  PromotionChanges,
  PromotionDetails,
} from '@promotions/backstage-plugin-promotions-common';
import { Polled } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import { ChangesTable, Commits, NotLoaded } from '../Changes';
import { CardSection } from '../../ui';
import shared from '../../ui/shared.module.css';
import styles from './PromotionPage.module.css';

/** The previous and the promoted versions, with the commits between them. */
export function ShippedVersions(props: {
  promotion: PromotionDetails;
  changes: Polled<PromotionChanges>;
}) {
  const t = useTexts();
  const { freightDetails, replaces, replacesValue } = props.promotion;
  const { data, error, loading, refresh } = props.changes;
  return (
    <CardSection title={t('run.changes')} className={styles.stack}>
      {freightDetails.map(freight => (
        <div key={freight.id} className={shared.tightStack}>
          <ChangesTable
            to={freight}
            from={replaces.find(({ origin }) => origin === freight.origin)}
            fromValue={replacesValue}
          />
          <Commits
            changes={{
              data: data?.source.find(({ to }) => to === freight.id),
              loading,
              refresh,
            }}
          />
        </div>
      ))}
      {error && !data && (
        <NotLoaded
          error={error}
          title={t('run.changesFailed')}
          onRetry={refresh}
        />
      )}
    </CardSection>
  );
}
