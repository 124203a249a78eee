import { useState } from 'react';
import { useLocation } from 'react-router-dom';
import { Button, Link } from '@backstage/ui';
import {
  DeliveryFilter,
  DeliveryMetrics,
} from '@promotions/backstage-plugin-promotions-common';
import { useLanguage } from '../texts/useLanguage';
import { useTexts } from '../texts/useTexts';
import { rangeText } from './deliveryRange';
import { useEntityName } from '../data/useDisplayName';
import { useEnvironmentTitle } from '../data/environmentTitles';
import { CsvButton, Loading, Problem, Rows, Section } from '../ui';
import { Choice } from './Choice';
import { ComparisonRow, toCsvRows } from './csvRows';
import { useMetrics } from './useMetrics';
import { METRICS, useMetricFormatter } from './useMetricFormatter';
import { GROUPINGS, useView } from './useView';
import shared from '../ui/shared.module.css';

const FIRST_ROWS = 15;
const MORE_ROWS = 100;

/** Table of metrics in which each group links to its own metrics. */
export function Comparison(props: {
  filter: DeliveryFilter;
  /** Grouped by environment. */
  metrics: DeliveryMetrics;
}) {
  const t = useTexts();
  const entityName = useEntityName();
  const titleOf = useEnvironmentTitle();
  const language = useLanguage();
  const read = useMetricFormatter();
  const { pathname, search } = useLocation();
  const [{ by }, change] = useView();
  const [shown, setShown] = useState(FIRST_ROWS);
  const groupBy = by === 'owner' || by === 'system' ? by : undefined;
  const other = useMetrics({ ...props.filter, groupBy }, groupBy !== undefined);
  const { from, to, periods } = props.metrics;
  const groups = (groupBy ? other.data : props.metrics)?.groups;
  const rows: ComparisonRow[] | undefined =
    by === 'period' ? periods : groups?.map(group => ({ ...group, from, to }));
  const nameOf = (row: ComparisonRow) => {
    if (row.key === undefined) {
      return by === 'period' ? rangeText(row, language) : t('delivery.none');
    }
    const query = new URLSearchParams(search);
    query.set(by, row.key);
    return (
      <Link href={`${pathname}?${query}`}>
        {groupBy ? entityName(row.key) : titleOf(row.key)}
      </Link>
    );
  };
  return (
    <Section
      title={t('delivery.table')}
      actions={
        <div className={shared.row}>
          {rows && (
            <CsvButton
              name={`delivery-metrics-by-${by}`}
              rows={() => toCsvRows(rows)}
            />
          )}
          <Choice
            label={t('delivery.byLabel')}
            values={GROUPINGS}
            value={by}
            textOf={value => t(`delivery.by.${value}`)}
            onChange={value => change({ by: value })}
          />
        </div>
      }
    >
      {other.loading && <Loading heights={[120]} />}
      {other.error && <Problem error={other.error} onRetry={other.refresh} />}
      {rows && (
        <Rows
          rows={rows.slice(0, shown)}
          keyOf={row => row.key ?? row.from}
          columns={[
            { heading: t(`delivery.column.${by}`), cell: nameOf },
            {
              heading: t('delivery.list.title'),
              cell: row => row.deployments.toLocaleString(language),
            },
            ...METRICS.map(metric => ({
              heading: t(`delivery.metric.${metric}`),
              cell: (row: ComparisonRow) => read(metric, row).text,
            })),
          ]}
        />
      )}
      {rows && rows.length > shown && (
        <Button variant="secondary" onPress={() => setShown(shown + MORE_ROWS)}>
          {t('delivery.moreRows')}
        </Button>
      )}
    </Section>
  );
}
