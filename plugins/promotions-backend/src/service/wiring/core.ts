import { ScmIntegrations } from '@backstage/integration';
import { ensurePrivateDirectory } from '@promotions/backstage-plugin-promotions-node';
import { setTemporaryDirectory } from '@promotions/backstage-plugin-promotions-node/internal';
import { CatalogMonitor } from '../../catalog/CatalogMonitor';
import { CatalogPeople } from '../../catalog/people';
import { ChangeReader } from '../../integrations/changes/ChangeReader';
import { Comparer } from '../../integrations/comparison/Comparer';
import {
  withUnsetVariableHints,
  readConfig,
  policyWarnings,
  suspiciousKeyWarnings,
  environmentWarnings,
} from '../config';
import { EnvironmentCache } from '../../outbound/environments/EnvironmentCache';
import { failingSenders } from '../../engine/queries/health';
import { createEngine, EngineHooks } from '../../engine/createEngine';
import { createRegistry } from '../../engine/registry';
import { Fleet } from '../../fleet/scope';
import { createDeploymentReporter } from '../../integrations/forges/createForges';
import { createOutbounds } from '../../outbound';
import { loggedLookup } from '../../outbound/lookup';
import { createQueue } from '../../queue/createQueue';
import { SharedJobs } from '../../queue/SharedJobs';
import { DesiredStateObserver } from '../../execution/desiredState/DesiredStateObserver';
import { StageReaderOptions } from '../../execution/desiredState/StageReader';
import { lookUpArtifacts } from '../../integrations/discovery/lookUpArtifacts';
import { AccessChecker } from '../../execution/preflight/AccessChecker';
import { SetupChecker } from '../../execution/preflight/SetupChecker';
import { serviceConditionSources } from '../../execution/sources';
import { engineSteps } from '../../execution/steps/engineSteps';
import { assertMigrated } from '../../database/migrations/migrate';
import { Store } from '../../database/Store';
import { currentBuild } from '../../lib/build';
import { withQuietCatalogOutages } from '../../lib/catalogOutage';
import { withCauses } from '../../lib/withCauses';
import { Telemetry } from '../../lib/telemetry';
import { ReportResolver } from '../../integrations/reportResolver/ReportResolver';
import { AccessAudit } from '../validation/AccessAudit';
import { createHealthCheck } from './health';
import { Services } from './services';
import { PipelineAccess } from '../../engine/PipelineAccess';

/** Callbacks through which the engine notifies the rest of the backend. */
export type EngineListener = EngineHooks & Pick<PipelineAccess, 'written'>;

/**
 * Creates the engine and the configuration, store and queue that all components
 * share.
 */
export async function createCore(
  backstage: Services,
  registry: ReturnType<typeof createRegistry>,
  listener: EngineListener,
) {
  const logger = withQuietCatalogOutages(withCauses(backstage.logger));
  const now = () => new Date();
  const catalogMonitor = new CatalogMonitor({ ...backstage, logger, now });
  const services = { ...backstage, catalog: catalogMonitor.reader };
  const { auth, catalog } = services;
  const { version, commit } = currentBuild();
  logger.info(`Starting Promotions ${version} (commit ${commit ?? 'unknown'})`);
  registry.addConditionSource(...serviceConditionSources(services));
  const config = await withUnsetVariableHints(services.config, () =>
    readConfig(services.config, registry),
  );
  [
    ...suspiciousKeyWarnings(services.config),
    ...policyWarnings(config.policies),
  ].forEach(text => logger.warn(text));
  if (config.pausedSince) {
    logger.warn(
      'All automation is paused. To resume it, remove promotions.pauseAutomation and restart the backend.',
    );
  }
  await ensurePrivateDirectory(config.workingDirectory);
  setTemporaryDirectory(config.workingDirectory);
  const telemetry = new Telemetry(services);
  if (services.database.migrations?.skip) {
    await assertMigrated(await services.database.getClient());
  }
  const queue = await createQueue({
    database: services.database,
    logger,
    now,
    schema: config.queue.schema,
    listen: config.queue.listen,
    pollIntervalMs: config.queue.pollMs,
    scanIntervalMs: config.limits.poll,
  });
  const environmentCache = new EnvironmentCache(
    () => config.environments,
    // eslint-disable-next-line @typescript-eslint/no-use-before-define -- the store and its cache refer to each other
    () => store.listEnvironments(),
  );
  const environments = environmentCache.current;
  const store: Store = await Store.create({
    database: services.database,
    environments,
    environmentsFrom: stored => environmentCache.from(stored),
    runnerOf: uses => registry.steps.get(uses),
    enqueue: queue.enqueue,
    limits: config.limits,
  });

  environmentWarnings(config, await environments()).forEach(text =>
    logger.warn(text),
  );
  const polledSenders = config.senders.flatMap(({ ask, name }) =>
    ask ? [name] : [],
  );
  telemetry.watchSenders(polledSenders, () =>
    failingSenders(store, polledSenders, now()),
  );
  telemetry.watch('catalog', async observe =>
    observe(catalogMonitor.outageMs() / 1_000, {}),
  );
  telemetry.watchPromotions(() => store.countOpenPromotions());
  const integrations = ScmIntegrations.fromConfig(services.config);
  const outbounds = createOutbounds({
    config,
    integrations,
    environments: environmentCache.currentWithRetry,
    cachedEnvironments: environmentCache.cached,
    lookup: loggedLookup(logger),
  });

  const uiBaseUrl = services.config.getString('app.baseUrl');
  const reporter = createDeploymentReporter(config.grants, {
    database: store.database,
    forges: registry.forges,
    outbounds,
    uiBaseUrl,
    now,
    logger,
  });
  const comparer = new Comparer({
    histories: () => registry.commitHistories,
    outboundFor: outbounds.outboundFor,
    timeoutMs: config.discovery.timeoutMs,
    logger,
  });
  const accessChecker = new AccessChecker({
    steps: registry.steps,
    outbounds,
    store,
    now,
  });
  const access: PipelineAccess = {
    accessChecker,
    comparer,
    store,
    now,
    telemetry,
    conditionsPerStage: config.limits.conditionsPerStage,
    configured: config,
    registry,
    environments: environmentCache,
    people: new CatalogPeople({
      catalog,
      auth,
      logger,
      now,
      maxAgeMs: config.people.refreshIntervalMs,
    }),
    forges: reporter,
    hasReplicaWithoutTrains: () => queue.hasReplicaWithoutTrains(),
    written: listener.written,
  };
  const accessAudit = new AccessAudit(access, accessChecker, logger);
  (await accessAudit.listInvalidRules()).forEach(text =>
    logger.error(`Promotions are blocked. ${text}`),
  );
  const health = createHealthCheck({
    store,
    config,
    registry,
    catalogMonitor,
    accessAudit,
    polledSenders,
    now,
  });
  telemetry.watchQueues(health);
  const fleet = new Fleet(access, environmentCache, logger).scheduleCatchUp(
    services,
  );
  const git = {
    access,
    histories: () => registry.commitHistories,
    outboundFor: outbounds.outboundFor,
    timeoutMs: config.discovery.timeoutMs,
  };
  const observing: StageReaderOptions = {
    ...git,
    lookUpArtifacts: (...args) =>
      lookUpArtifacts(
        {
          ...git,
          histories: registry.commitHistories,
          source: uses => registry.freightSources.get(uses),
          logger,
        },
        ...args,
      ),
  };
  const observer = new DesiredStateObserver(observing);
  const reports = new ReportResolver({
    ...git,
    observer,
    intake: config.events.intake,
    stageTouched: listener.stageTouched,
    wake: id => queue.wake({ kind: 'pipeline', id }),
    logger,
  });
  const forgeOf = (repository: string) => integrations.byUrl(repository)?.type;
  const changeReader = new ChangeReader({
    access,
    reader: observer.reader,
    forgeOf,
    logger,
  });
  access.readings = id => reports.commits.resultsFor(id);
  const engine = createEngine(access, listener);
  registry.addStepRunner(
    ...engineSteps({ access, topicRefusal: outbounds.topicRefusal }),
  );
  // Only now are all steps registered.
  const setupChecker = new SetupChecker({
    steps: registry.steps,
    outbounds,
    now,
    logger,
    wake: id => queue.wake({ kind: 'pipeline', id }),
  });
  access.setup = setupChecker;
  return {
    services,
    registry,
    config,
    logger,
    now,
    telemetry,
    queue,
    jobs: new SharedJobs({ scheduler: services.scheduler, store, logger }),
    environments,
    store,
    fleet,
    health,
    catalogMonitor,
    integrations,
    environmentsWithRetry: environmentCache.currentWithRetry,
    outbounds,
    reporter,
    reports,
    setupChecker,
    accessAudit,
    observer,
    /** A second observer for steps, which keeps running at shutdown until they have finished. */
    stepObserver: new DesiredStateObserver(observing),
    comparer,
    changeReader,
    forgeOf,
    access,
    engine,
    uiBaseUrl,
  };
}

export type Core = Awaited<ReturnType<typeof createCore>>;
