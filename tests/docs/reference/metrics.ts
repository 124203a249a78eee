import {
  COUNTERS,
  GAUGES,
  HISTOGRAMS,
  Metric,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { code, codeList, sentence, table } from './markdown';
import { ReferencePage } from './regions';

/** Generates the table of OpenTelemetry metrics. */
export function metricsPage(): ReferencePage {
  const types = { counter: COUNTERS, histogram: HISTOGRAMS, gauge: GAUGES };
  const rows = Object.entries(types).flatMap(([type, metrics]) =>
    Object.values<Metric>(metrics).map(metric => [
      code(metric.name),
      type,
      code(metric.unit),
      codeList(metric.attributes),
      sentence(metric.description),
    ]),
  );
  const header = ['Metric', 'Type', 'Unit', 'Attributes', 'Description'];
  return {
    file: 'metrics.md',
    title: 'Metrics',
    regions: { metrics: table(header, rows) },
  };
}
