import { EngineHealth } from '@promotions/backstage-plugin-promotions-common';
import { CatalogMonitor } from '../../catalog/CatalogMonitor';
import { Store } from '../../database/Store';
import { readHealth } from '../../engine/queries/health';
import { Registry } from '../../engine/registry';
import { currentBuild } from '../../lib/build';
import { PromotionsConfig } from '../config';
import { AccessAudit } from '../validation/AccessAudit';

/** Creates the response of `/health`. It needs no token, so it must name nothing. */
export function createHealthCheck(sources: {
  store: Store;
  config: PromotionsConfig;
  registry: Pick<Registry, 'streamMonitors'>;
  catalogMonitor: CatalogMonitor;
  accessAudit: AccessAudit;
  polledSenders: string[];
  now(): Date;
}): () => Promise<EngineHealth> {
  const { store, config, registry, catalogMonitor, accessAudit } = sources;
  return async () => {
    const engine = await readHealth(
      store,
      sources.now(),
      config.health.behindAfterMs,
      sources.polledSenders,
    );
    const { length: invalidRules } =
      engine.status === 'down' ? [] : await accessAudit.listInvalidRules();
    const { readOnlyPipelines } = accessAudit;
    const cutStreams = registry.streamMonitors.reduce(
      (sum, monitor) => sum + monitor.countCutStreams(),
      0,
    );
    const { version, commit } = currentBuild();
    return {
      ...engine,
      ...(invalidRules > 0 && { status: 'misconfigured', invalidRules }),
      ...(readOnlyPipelines > 0 && { readOnlyPipelines }),
      catalog: catalogMonitor.health(),
      ...(cutStreams > 0 && { cutStreams }),
      ...(config.pausedSince && { automationPaused: true }),
      version,
      commit,
    };
  };
}
