import {
  DeliveryFigures,
  DeliveryMetrics,
} from '@promotions/backstage-plugin-promotions-common';
import { GAUGES, Telemetry } from '../../lib/telemetry';

/**
 * Limits label cardinality: stages without an environment are labeled with
 * their own, arbitrary names.
 */
const MAX_ENVIRONMENTS = 50;

/**
 * Registers gauges for the delivery metrics of each environment.
 *
 * @param latest - returns undefined until the metrics are first computed
 */
export function watchDelivery(
  telemetry: Telemetry,
  latest: () => DeliveryMetrics | undefined,
): void {
  const watch = (
    gauge: keyof typeof GAUGES,
    valueOf: (figures: DeliveryFigures) => number | undefined,
  ) =>
    telemetry.watch(gauge, async observe => {
      for (const group of latest()?.groups.slice(0, MAX_ENVIRONMENTS) ?? []) {
        const value = valueOf(group);
        if (value !== undefined && group.key !== undefined) {
          observe(value, { environment: group.key });
        }
      }
    });
  const seconds = (ms?: number) => ms && ms / 1_000;
  watch('frequency', figures => figures.deploymentsPerDay);
  watch('leadTime', figures => seconds(figures.leadTime.medianMs));
  watch('failureRate', figures => figures.failureRate);
  watch('restoreTime', figures => seconds(figures.restoreTime.medianMs));
}
