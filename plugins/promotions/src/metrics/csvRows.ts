import { DeliveryFigures } from '@promotions/backstage-plugin-promotions-common';
import { CsvRows } from '@promotions/backstage-plugin-promotions-common/pages';
import { Range } from './deliveryRange';

export type ComparisonRow = DeliveryFigures & Range & { key?: string };

const seconds = (ms?: number) => ms && ms / 1_000;

const COLUMNS: Record<string, (row: ComparisonRow) => CsvRows[number][number]> =
  {
    group: row => row.key,
    from: row => row.from,
    to: row => row.to,
    deployments: row => row.deployments,
    deployments_per_day: row => row.deploymentsPerDay,
    lead_time_median_seconds: row => seconds(row.leadTime.medianMs),
    lead_time_p90_seconds: row => seconds(row.leadTime.p90Ms),
    lead_time_unknown: row => row.leadTime.unknown,
    failures: row => row.failures,
    failure_rate: row => row.failureRate,
    restore_time_median_seconds: row => seconds(row.restoreTime.medianMs),
    restore_time_p90_seconds: row => seconds(row.restoreTime.p90Ms),
    not_restored: row => row.restoreTime.unknown,
    rollbacks: row => row.rollbacks,
  };

/** Builds CSV rows with unformatted numbers and untranslated headers. */
export function toCsvRows(rows: ComparisonRow[]): CsvRows {
  return [
    Object.keys(COLUMNS),
    ...rows.map(row => Object.values(COLUMNS).map(cell => cell(row))),
  ];
}
