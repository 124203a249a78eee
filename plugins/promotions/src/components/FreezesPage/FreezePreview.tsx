import { useApi } from '@backstage/core-plugin-api';
import { Alert, Text } from '@backstage/ui';
import {
  apiLimits,
  FreezeScopeRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../../api';
import { useShortList } from '../../hooks/useShortList';
import { useTexts } from '../../hooks/useTexts';
import { useDebouncedQuery } from '../../hooks/useDebouncedQuery';
import { shortRef } from '../../lib/fleetFilter';
import { FreezeFormError } from '../../lib/freezeRequest';
import { Loading, Problem } from '../common';
import { ReachFold } from '../ScopeFacts';
import styles from './NewFreeze.module.css';

/**
 * Previews the stages that a freeze would affect. Never blocks submitting the
 * form.
 */
export function FreezePreview({
  scope,
}: {
  scope: FreezeScopeRequest | FreezeFormError;
}) {
  const t = useTexts();
  const limit = String(apiLimits.freezeEntities);
  return (
    <section
      className={styles.hits}
      aria-label={t('freezeScope.hits')}
      aria-live="polite"
    >
      <Text as="h3" weight="bold">
        {t('freezeScope.hits')}
      </Text>
      {typeof scope === 'string' ? (
        <Alert
          status="warning"
          icon
          title={
            scope === 'tooMany'
              ? t('freezeScope.tooMany', { most: limit })
              : t('newFreeze.labelsWrong')
          }
        />
      ) : (
        <AffectedStages scope={scope} />
      )}
      <Text variant="body-small" color="secondary">
        {t('freezeScope.alsoHits')}
      </Text>
    </section>
  );
}

function AffectedStages({ scope }: { scope: FreezeScopeRequest }) {
  const t = useTexts();
  const short = useShortList();
  const api = useApi(promotionsFleetApiRef);
  const { data, error, loading, refresh } = useDebouncedQuery(
    JSON.stringify(scope),
    () => api.previewFreeze(scope),
  );
  if (error) {
    return <Problem error={error} onRetry={refresh} />;
  }
  if (loading || !data) {
    return <Loading heights={[24, 48]} />;
  }
  if (data.stages === 0) {
    return <Alert status="warning" icon title={t('freezeScope.nothing')} />;
  }
  const names = short(data.missed.map(shortRef));
  return (
    <>
      {names && (
        <Alert
          status="warning"
          icon
          title={t('freezeScope.missed', { names })}
        />
      )}
      <ReachFold reach={data} inForm />
    </>
  );
}
