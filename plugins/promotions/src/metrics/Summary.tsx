import { useEffect, useRef, useState } from 'react';
import { stringifyEntityRef } from '@backstage/catalog-model';
import { useRouteRef } from '@backstage/frontend-plugin-api';
import { useEntity } from '@backstage/plugin-catalog-react';
import {
  ButtonLink,
  Card,
  CardBody,
  CardFooter,
  CardHeader,
  Text,
} from '@backstage/ui';
import {
  Board,
  DeliveryFigures,
  DeliveryMetrics,
} from '@promotions/backstage-plugin-promotions-common';
import { Polled } from '../data/usePolling';
import { useTexts } from '../texts/useTexts';
import { errorMessage } from '../data/errorKind';
import { metricsRouteRef } from '../routes';
import { CardSection, Hint, Loading, StaleAlert } from '../ui';
import { Choice } from './Choice';
import { Figure } from './Figure';
import { useMetrics } from './useMetrics';
import { METRICS } from './useMetricFormatter';
import styles from './Delivery.module.css';

/** Options of the environment selector for the final stages and for all stages. */
const FINAL = '*final';
const ALL = '*';

/**
 * Delivery metrics of all pipelines of an entity, for its tab. Like the metrics
 * page, it shows the final stages by default. To stay consistent with the stage
 * cards above it, it also names the failures of other stages, and refreshes
 * when a stage run changes.
 */
export function EntityDelivery({ board }: { board: Board }) {
  const t = useTexts();
  const { entityRef } = board.pipeline;
  const metrics = useMetrics({ entityRef: [entityRef] });
  const [chosen, setChosen] = useState(FINAL);
  const isFinal = chosen === FINAL;
  const final = useMetrics({ entityRef: [entityRef], final: true }, isFinal);
  const { refresh } = metrics;
  const refreshFinal = final.refresh;
  const runs = board.stages.map(({ run }) => [run?.id, run?.state]).join();
  const previousRuns = useRef(runs);
  useEffect(() => {
    if (previousRuns.current !== runs) {
      previousRuns.current = runs;
      refresh();
      refreshFinal();
    }
  }, [runs, refresh, refreshFinal]);

  const groups = metrics.data?.groups ?? [];
  const part = groups.find(({ key }) => key === chosen);
  const places = groups
    .filter(({ failures }) => failures > 0)
    .map(({ key = '', failures, deployments }) =>
      t('delivery.failedIn', {
        failures: String(failures),
        all: String(deployments),
        place: key,
      }),
    )
    .join(', ');
  const labels: Record<string, string> = {
    [FINAL]: t('delivery.stages.final'),
    [ALL]: t('delivery.stages.all'),
  };
  return (
    <CardSection
      title={t('delivery.title')}
      actions={
        <>
          <Choice
            label={t('delivery.countedLabel')}
            values={[FINAL, ALL, ...groups.flatMap(({ key }) => key ?? [])]}
            value={part || isFinal ? chosen : ALL}
            textOf={key => labels[key] ?? key}
            onChange={setChosen}
          />
          <MetricsPageLink
            query={{
              entityRef,
              stages: isFinal ? 'final' : 'all',
              ...(part && { environment: chosen }),
            }}
          />
        </>
      }
    >
      <Figures
        metrics={isFinal ? final : metrics}
        part={part}
        empty={t(isFinal ? 'delivery.noneLately' : 'delivery.noneAnywhere')}
      />
      <div className={styles.counted}>
        {places && <Hint>{t('delivery.failedWhere', { places })}</Hint>}
        <Hint>{t('delivery.counted')}</Hint>
      </div>
    </CardSection>
  );
}

/** Delivery metrics of the entities that a group owns, for the group page. */
export function GroupDeliveryCard() {
  const t = useTexts();
  const owner = stringifyEntityRef(useEntity().entity);
  const metrics = useMetrics({ owner: [owner], final: true });
  return (
    <Card>
      <CardHeader>
        <Text as="h3" variant="title-x-small" weight="bold">
          {t('delivery.title')}
        </Text>
        <Hint>{t('delivery.summary')}</Hint>
      </CardHeader>
      <CardBody>
        <StaleAlert />
        <Figures metrics={metrics} empty={t('delivery.noneLately')} />
      </CardBody>
      <CardFooter>
        <MetricsPageLink query={{ owner }} />
      </CardFooter>
    </Card>
  );
}

function Figures(props: {
  metrics: Polled<DeliveryMetrics>;
  /** Shown instead of the total. */
  part?: DeliveryFigures;
  empty: string;
}) {
  const t = useTexts();
  const { data, error } = props.metrics;
  if (!data) {
    return error ? (
      <Hint>
        {t('delivery.notLoaded')} {errorMessage(error)}
      </Hint>
    ) : (
      <Loading heights={[72]} />
    );
  }
  if (data.groups.length === 0) {
    return <Hint>{props.empty}</Hint>;
  }
  return (
    <div className={styles.measured}>
      <div className={styles.four}>
        {METRICS.map(metric => (
          <Figure
            key={metric}
            metric={metric}
            figures={props.part ?? data.total}
          />
        ))}
      </div>
    </div>
  );
}

function MetricsPageLink({ query }: { query: Record<string, string> }) {
  const t = useTexts();
  const page = useRouteRef(metricsRouteRef);
  return page ? (
    <ButtonLink
      size="small"
      variant="secondary"
      href={`${page()}?${new URLSearchParams(query)}`}
    >
      {t('delivery.open')}
    </ButtonLink>
  ) : null;
}
