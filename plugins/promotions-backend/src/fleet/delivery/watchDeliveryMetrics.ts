import { AuthService, LoggerService } from '@backstage/backend-plugin-api';
import { DeliveryMetrics } from '@promotions/backstage-plugin-promotions-common';
import { Authorizer } from '../../permissions/Authorizer';
import { Telemetry } from '../../lib/telemetry';
import { Fleet } from '../scope';
import { Delivery } from './Delivery';
import { watchDelivery } from './gauges';

const REFRESH_INTERVAL_MS = 5 * 60_000;

/** Provides the gauges of the delivery metrics. */
export function watchDeliveryMetrics(options: {
  fleet: Fleet;
  telemetry: Telemetry;
  authorizer: Authorizer;
  auth: AuthService;
  logger: LoggerService;
  now: () => Date;
}): void {
  const { fleet, authorizer, auth, logger, now } = options;
  let metrics: DeliveryMetrics | undefined;
  let dueAt = 0;
  const refresh = async () => {
    const caller = authorizer.for(await auth.getOwnServiceCredentials());
    metrics = await new Delivery(fleet, now).metrics(caller, {});
  };
  // Refresh only when the gauges are scraped, and in the background so that the
  // scrape does not wait.
  watchDelivery(options.telemetry, () => {
    if (now().getTime() >= dueAt) {
      dueAt = now().getTime() + REFRESH_INTERVAL_MS;
      refresh().catch(error => {
        metrics = undefined;
        logger.warn('Failed to compute delivery metrics', error);
      });
    }
    return metrics;
  });
}
