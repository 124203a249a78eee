import { useApi } from '@backstage/core-plugin-api';
import { EntityRefLink } from '@backstage/plugin-catalog-react';
import { Link } from '@backstage/ui';
import {
  DeliveryFilter,
  Deployment,
  DeploymentQuery,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../api';
import { useDeploymentHref } from './useDeploymentHref';
import { useLanguage } from '../texts/useLanguage';
import { usePages } from '../data/usePages';
import { useTexts } from '../texts/useTexts';
import { durationText } from '../model/time';
import { ExactTime, Hint, LoadMore, LoadState, Rows, StatusBadge } from '../ui';
import { Metric, NO_VALUE } from './useMetricFormatter';
import styles from './Delivery.module.css';

const QUERY_BY_METRIC: Record<Metric, DeploymentQuery> = {
  frequency: {},
  leadTime: { sort: 'leadTime' },
  failureRate: { failed: true },
  restoreTime: { failed: true, sort: 'restoreTime' },
};

/** Lists the deployments that a metric is computed from. */
export function DeploymentList(props: {
  filter: DeliveryFilter;
  metric: Metric;
}) {
  const t = useTexts();
  const language = useLanguage();
  const api = useApi(promotionsFleetApiRef);
  const query = {
    ...props.filter,
    ...QUERY_BY_METRIC[props.metric],
    rollbacks: false,
  };
  const pages = usePages(page => api.listDeployments({ ...query, ...page }), {
    key: JSON.stringify(query),
    size: 20,
  });
  const { data, loadMore } = pages;
  if (!data) {
    return <LoadState of={pages} heights={[320]} />;
  }
  if (data.items.length === 0) {
    return <Hint>{t('delivery.list.empty')}</Hint>;
  }
  const duration = (ms: number | undefined, fallback: string) =>
    ms === undefined ? fallback : durationText(ms, language);
  return (
    <>
      <Rows
        rows={data.items}
        keyOf={item => item.promotionId}
        columns={[
          {
            heading: t('delivery.list.deployment'),
            cell: item => <Name deployment={item} />,
          },
          {
            heading: t('delivery.list.component'),
            cell: item => (
              <EntityRefLink
                entityRef={item.entityRef}
                defaultKind="component"
                hideIcon
              />
            ),
          },
          {
            heading: t('delivery.list.at'),
            cell: item => <ExactTime at={item.at} />,
          },
          {
            heading: t('delivery.list.leadTime'),
            cell: ({ leadTimeMs, kind, liveAt }) =>
              duration(
                leadTimeMs,
                kind === 'change' && liveAt ? t('delivery.unknown') : NO_VALUE,
              ),
          },
          {
            heading: t('delivery.list.outcome'),
            cell: item => <Outcome deployment={item} />,
          },
          {
            heading: t('delivery.metric.restoreTime'),
            cell: ({ restoreTimeMs, failure }) =>
              duration(
                restoreTimeMs,
                failure ? t('delivery.list.notRestored') : NO_VALUE,
              ),
          },
        ]}
      />
      <LoadMore label={t('delivery.list.more')} onPress={loadMore} />
    </>
  );
}

function Name({ deployment }: { deployment: Deployment }) {
  const t = useTexts();
  const hrefOf = useDeploymentHref();
  const { version, stage, archived } = deployment;
  return (
    <>
      <Link href={hrefOf(deployment)}>
        {t('delivery.list.name', { version, stage })}
      </Link>{' '}
      {archived && (
        <span className={styles.note}>{t('delivery.list.archived')}</span>
      )}
    </>
  );
}

function Outcome({ deployment }: { deployment: Deployment }) {
  const t = useTexts();
  const { failure, liveAt } = deployment;
  const [state, tone] = liveAt
    ? (['live', 'success'] as const)
    : (['notLive', 'neutral'] as const);
  return (
    <StatusBadge plain tone={failure ? 'danger' : tone}>
      {t(`delivery.outcome.${failure ?? state}`)}
    </StatusBadge>
  );
}
