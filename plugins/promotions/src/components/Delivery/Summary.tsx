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
import { FleetFilter } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import { errorMessage } from '../../lib/errorKind';
import { metricsRouteRef } from '../../routes';
import { Hint, Loading, Section } from '../common';
import { Figure } from './Figure';
import { useMetrics } from './useMetrics';
import { METRICS } from './useReadings';
import styles from './Delivery.module.css';

/** The metrics of all pipelines of an entity, for its tab. */
export function EntityDelivery({ entityRef }: { entityRef: string }) {
  const t = useTexts();
  return (
    <Section
      title={t('delivery.title')}
      note={t('delivery.summary')}
      actions={<ToCharts query={{ entityRef }} />}
    >
      <Card>
        <CardBody>
          <Figures filter={{ entityRef: [entityRef] }} />
        </CardBody>
      </Card>
    </Section>
  );
}

/** The metrics of what a group owns, for its page. */
export function GroupDeliveryCard() {
  const t = useTexts();
  const owner = stringifyEntityRef(useEntity().entity);
  return (
    <Card>
      <CardHeader>
        <Text as="h3" variant="title-x-small" weight="bold">
          {t('delivery.title')}
        </Text>
        <Hint>{t('delivery.summary')}</Hint>
      </CardHeader>
      <CardBody>
        <Figures filter={{ owner: [owner] }} />
      </CardBody>
      <CardFooter>
        <ToCharts query={{ owner }} />
      </CardFooter>
    </Card>
  );
}

function Figures({ filter }: { filter: FleetFilter }) {
  const t = useTexts();
  const { data, error } = useMetrics({ ...filter, final: true });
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
    return <Hint>{t('delivery.noneLately')}</Hint>;
  }
  return (
    <div className={styles.measured}>
      <div className={styles.four}>
        {METRICS.map(metric => (
          <Figure key={metric} metric={metric} figures={data.total} />
        ))}
      </div>
    </div>
  );
}

function ToCharts({ query }: { query: Record<string, string> }) {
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
