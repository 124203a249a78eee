import { LoggerService } from '@backstage/backend-plugin-api';
import { EventsService } from '@backstage/plugin-events-node';
import { Grant } from '../../outbound/grants';
import { Registry } from '../../engine/registry';
import { Database } from '../../database/database';
import { ReportStore } from '../../database/forges/ReportStore';
import { WaitingStore } from '../../database/forges/WaitingStore';
import { Watcher } from '../watcher/Watcher';
import { DeploymentReporter } from './DeploymentReporter';
import { ForgeWebhooks } from './ForgeWebhooks';
import { ReportOptions } from './ReportRound';
import { WatchedRepositories } from './WatchedRepositories';
import { PipelineAccess } from '../../engine/PipelineAccess';

/** Returns undefined if no grant enables deployments. */
export function createDeploymentReporter(
  grants: Grant[],
  {
    database,
    ...options
  }: Omit<ReportOptions, 'store'> & { database: Database },
): DeploymentReporter | undefined {
  return grants.some(grant => grant.repositories.some(item => item.deployments))
    ? new DeploymentReporter({
        ...options,
        store: new ReportStore(database, options.now),
      })
    : undefined;
}

/**
 * Creates the background services for the forges that modules have registered.
 */
export function createForges(options: {
  access: PipelineAccess;
  database: Database;
  registry: Registry;
  watcher: Watcher;
  catchUp?(): Promise<void>;
  reporter?: DeploymentReporter;
  logger: LoggerService;
}) {
  const { database, registry, watcher, reporter } = options;
  const { forges } = registry;
  const repositories = new WatchedRepositories(registry);
  const waiting = new WaitingStore(database);
  const webhooks = new ForgeWebhooks({ ...options, repositories, waiting });
  const following: Pick<Watcher, 'watch' | 'forget'> = {
    watch: (id, pipeline, ...rest) => {
      watcher.watch(id, pipeline, ...rest);
      repositories.watch(id, pipeline);
    },
    forget: id => {
      watcher.forget(id);
      repositories.forget(id);
    },
  };
  return {
    /** Wraps the watcher to record which webhooks concern each pipeline. */
    watcher: forges.some(forge => forge.webhooks) ? following : watcher,
    async start(events: EventsService) {
      reporter?.start();
      await webhooks.listen(events, forges);
    },
    async stop() {
      webhooks.stop();
      await reporter?.stop();
    },
  };
}
