import { AuthService, LoggerService } from '@backstage/backend-plugin-api';
import { DeliveryMetrics } from '@promotions/backstage-plugin-promotions-common';
import { SharedJobs } from '../../queue/SharedJobs';
import { Authorizer } from '../../permissions/Authorizer';
import { fillDeployments } from '../../database/delivery/fill';
import { Telemetry } from '../../lib/telemetry';
import { Fleet } from '../scope';
import { Delivery } from './Delivery';
import { watchDelivery } from './gauges';

const REFRESH_INTERVAL_MS = 5 * 60_000;

/**
 * Starts the background work for delivery metrics: the deployment backfill and
 * the gauges.
 */
export async function startDelivery(options: {
  fleet: Fleet;
  jobs: Pick<SharedJobs, 'schedule'>;
  telemetry: Telemetry;
  authorizer: Authorizer;
  auth: AuthService;
  logger: LoggerService;
  now: () => Date;
}): Promise<void> {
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
  await options.jobs.schedule({
    id: 'fill-deployments',
    frequency: { hours: 1 },
    timeout: { hours: 1 },
    fn: signal => fillDeployments(fleet.database, logger, signal),
  });
}
