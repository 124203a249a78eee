import {
  coreServices,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import { ScmIntegrations } from '@backstage/integration';
import { catalogServiceRef } from '@backstage/plugin-catalog-node';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import { notificationService } from '@backstage/plugin-notifications-node';
import { signalsServiceRef } from '@backstage/plugin-signals-node';
import {
  ensurePrivateDirectory,
  promotionsExtensionPoint,
} from '@promotions/backstage-plugin-promotions-node';
import { registerActions } from './actions';
import { actionsRegistryServiceRef } from './alpha';
import { PipelineCatalog } from './catalog';
import { CatalogPeople } from './catalog/people';
import { RepositoryPushes } from './catalog/RepositoryPushes';
import { Comparer } from './changes/Comparer';
import {
  namingUnsetVariables,
  readConfig,
  warnOfPolicies,
  warnOfUnknownEnvironments,
} from './config';
import { createOutboxSender } from './effects/createOutboxSender';
import { Historian } from './effects/Historian';
import { announce } from './effects/signals';
import { PipelineAccess } from './engine/changePipeline';
import { KnownEnvironments } from './environments/KnownEnvironments';
import { EngineEvents } from './engine/EngineEvents';
import { readHealth, unaskedFor } from './engine/health';
import { readSnapshotIfDeclared } from './engine/changePipeline';
import { createEngine } from './engine/createEngine';
import { createRegistry } from './engine/registry';
import { StepWorker } from './engine/work/StepWorker';
import { Fleet } from './fleet/scope';
import { startDelivery } from './fleet/delivery/startDelivery';
import { commitStatusSource } from './forges/commitStatus';
import { createForges } from './forges/createForges';
import { SharedJobs } from './jobs/SharedJobs';
import { createOutbounds } from './outbound';
import { loggedLookup } from './outbound/lookup';
import { createAuthorizer } from './permissions/Authorizer';
import { registerPermissions } from './permissions/registerPermissions';
import { Previewer } from './preview/Previewer';
import { createQueue } from './queue/createQueue';
import { dueWork } from './queue/dueWork';
import { workHandlers } from './queue/workHandlers';
import { authPolicies, createRouter } from './router';
import { SenderAsker } from './senders/asking/SenderAsker';
import { configuredSenders } from './senders/configuredSenders';
import { listenForDeployments } from './senders/DeploymentTopics';
import { EventReceiver } from './senders/EventReceiver';
import { builtInConditionSources, serviceConditionSources } from './sources';
import { builtInSteps } from './steps';
import { engineSteps } from './steps/engineSteps';
import { DatabaseStore } from './store/DatabaseStore';
import { withCauses } from './support/withCauses';
import { metricsRef, Telemetry, tracingRef } from './telemetry';
import { createTemplates } from './templates/createTemplates';
import { Histories } from './watch/Histories';
import { SeenDeployments } from './watch/SeenDeployments';
import { Watcher } from './watch/Watcher';
import { WatchedPipelines } from './watch/WatchedPipelines';

/**
 * The backend of Promotions: stores the state of pipelines and runs their
 * promotions.
 *
 * @public
 */
export const promotionsPlugin = createBackendPlugin({
  pluginId: 'promotions',
  register(reg) {
    const registry = createRegistry();
    registry.addStepRunner(...builtInSteps);
    registry.addConditionSource(...builtInConditionSources);
    registry.addConditionSource(commitStatusSource(registry.forges));
    reg.registerExtensionPoint(promotionsExtensionPoint, registry);

    reg.registerInit({
      deps: {
        actionsRegistry: actionsRegistryServiceRef,
        auditor: coreServices.auditor,
        auth: coreServices.auth,
        catalog: catalogServiceRef,
        config: coreServices.rootConfig,
        database: coreServices.database,
        discovery: coreServices.discovery,
        events: eventsServiceRef,
        httpAuth: coreServices.httpAuth,
        httpRouter: coreServices.httpRouter,
        lifecycle: coreServices.lifecycle,
        logger: coreServices.logger,
        metrics: metricsRef,
        notifications: notificationService,
        permissions: coreServices.permissions,
        permissionsRegistry: coreServices.permissionsRegistry,
        reader: coreServices.urlReader,
        scheduler: coreServices.scheduler,
        signals: signalsServiceRef,
        tracing: tracingRef,
        userInfo: coreServices.userInfo,
      },
      async init(services) {
        const { auth, catalog, lifecycle, scheduler } = services;
        const logger = withCauses(services.logger);
        registry.addConditionSource(...serviceConditionSources(services));
        const config = await namingUnsetVariables(services.config, () =>
          readConfig(services.config, registry),
        );
        warnOfPolicies(config.policies).forEach(text => logger.warn(text));
        await ensurePrivateDirectory(config.workingDirectory);
        const now = () => new Date();
        const telemetry = new Telemetry(services);
        const queue = await createQueue({
          database: services.database,
          logger,
          now,
          schema: config.queue.schema,
          listen: config.queue.listen,
          pollIntervalMs: config.queue.pollMs,
          scanIntervalMs: config.limits.poll,
        });
        const known = new KnownEnvironments(() => config.environments);
        const environments = known.current;
        const store = await DatabaseStore.create({
          database: services.database,
          environments,
          enqueue: queue.enqueue,
          limits: config.limits,
        });
        known.connect(() => store.listEnvironments());
        const fleet = new Fleet(store.database, known).keepUp(services);
        const { all } = await environments();
        warnOfUnknownEnvironments(
          config,
          new Set(all.map(({ name }) => name)),
        ).forEach(text => logger.warn(text));
        const asked = config.senders.flatMap(({ ask, name }) =>
          ask ? [name] : [],
        );
        const health = () =>
          readHealth(store, now(), config.health.behindAfterMs, asked);
        telemetry.watchQueues(health);
        telemetry.watchSenders(asked, () => unaskedFor(store, asked, now()));
        telemetry.watchPromotions(() => store.countOpenPromotions());
        const integrations = ScmIntegrations.fromConfig(services.config);
        const outbounds = createOutbounds({
          config,
          integrations,
          environments: known.whenRead,
          lookup: loggedLookup(logger),
        });

        const events = new EngineEvents();
        const histories = new Histories({
          store,
          known: () => registry.commitHistories,
          outboundFor: outbounds.outboundFor,
          answered: id => queue.wake({ kind: 'pipeline', id }),
          timeoutMs: config.discovery.timeoutMs,
          logger,
        });
        const comparer = new Comparer({
          known: () => registry.commitHistories,
          outboundFor: outbounds.outboundFor,
          timeoutMs: config.discovery.timeoutMs,
          logger,
        });
        const access: PipelineAccess = {
          store,
          now,
          telemetry,
          conditionsPerStage: config.limits.conditionsPerStage,
          configured: config,
          registry,
          environments: known,
          people: new CatalogPeople({
            catalog,
            auth,
            logger,
            now,
            maxAgeMs: config.people.refreshIntervalMs,
          }),
          written: (...args) => events.written(...args),
          histories: pipelineId => histories.answersFor(pipelineId),
        };
        const engine = createEngine(access, events, {
          intake: config.events.intake,
          logger,
        });
        registry.addStepRunner(
          ...engineSteps({ access, topicRefusal: outbounds.topicRefusal }),
        );
        const surroundings = {
          store,
          registry,
          outboundFor: outbounds.outboundFor,
          secretsFor: outbounds.secretsFor,
          now,
          logger,
          workDirBase: config.workingDirectory,
          uiBaseUrl: services.config.getString('app.baseUrl'),
          limits: config.limits,
        };
        const worker = new StepWorker({
          ...surroundings,
          engine,
          reachFor: outbounds.reachFor,
          traced: (work, step, run) => telemetry.attempt(work, step, run),
          changed: pipelineId => announce(services.signals, logger, pipelineId),
          leaseMs: config.limits.lease,
          drainMs: config.limits.drain,
        });
        const previewer = new Previewer({ ...surroundings, access });
        const outbox = createOutboxSender({
          services,
          access,
          config,
          appUrl: services.config.getString('app.baseUrl'),
          sent: (kind, outcome) => telemetry.count('outbox', { kind, outcome }),
        });
        const historian = new Historian({
          store,
          limits: config.history,
          now,
          logger,
          done: (outcome, count) =>
            telemetry.count('history', { outcome }, count),
        });
        const receiver = new EventReceiver({
          engine,
          auditor: services.auditor,
          now,
          limits: config.events.limits,
          refused: () => telemetry.count('events', { outcome: 'refused' }),
        });
        const outside = { access, outboundFor: outbounds.outboundFor, logger };
        const watcher = new Watcher({
          probes: {
            ...outside,
            deployments: new SeenDeployments(store, receiver, id =>
              readSnapshotIfDeclared(outside.access, id),
            ),
            source: uses => {
              const source = registry.conditionSources.get(uses);
              return source && telemetry.measured(source);
            },
          },
          discovery: {
            ...outside,
            source: uses => registry.freightSources.get(uses),
            histories: registry.commitHistories,
            timeoutMs: config.discovery.timeoutMs,
          },
          discoveryIntervalMs: config.discovery.intervalMs,
          concurrency: config.limits.probes,
        });
        registry.discoverBy(matches => watcher.discoverWhere(matches));
        const forges = createForges({
          ...{ access, registry, outbounds, watcher, logger },
          database: store.database,
          grants: config.grants,
          uiBaseUrl: surroundings.uiBaseUrl,
        });
        access.forges = forges.reporter;
        const watched = new WatchedPipelines(store, forges.watcher, id =>
          queue.wake({ kind: 'pipeline', id }),
        );
        const templates = createTemplates({
          ...{ catalog, auth, registry, environments, logger, now },
          config: services.config,
          database: store.database,
          reachFor: outbounds.reachFor,
          saved: (summary, pipeline) => watched.follow(summary, pipeline),
          dueAt: at => queue.schedule(at),
        });
        const pipelines = new PipelineCatalog({
          templated: templates.pipelines,
          catalog,
          auth,
          reader: services.reader,
          store,
          registry,
          reachFor: outbounds.reachFor,
          environments,
          resolveUrl: options => integrations.resolveUrl(options),
          logger,
          now,
          maxBytes: config.documents.maxBytes,
          timeoutMs: config.documents.timeoutMs,
          concurrency: config.limits.documents,
          saved: summary => watched.follow(summary),
        });
        const pushes = new RepositoryPushes({
          store,
          bitbucketServers: integrations.bitbucketServer
            .list()
            .map(({ config: { apiBaseUrl } }) =>
              apiBaseUrl.replace(/\/rest\/api\/[^/]+\/?$/, ''),
            ),
          read: entityRef => pipelines.sync(entityRef),
          logger,
        });

        events.connect({
          written: (pipelineId, { wakeAt, asks, questions }) => {
            // What is due now was put into the queue by the write itself.
            if (wakeAt !== null && Date.parse(wakeAt) > now().getTime()) {
              queue.schedule(wakeAt);
            }
            watcher.ask(pipelineId, asks);
            histories.ask(pipelineId, questions);
            outbox.wake();
          },
          stageTouched: (pipelineId, stage) => {
            watched.refresh(pipelineId).catch(error => {
              // It is looked at again at the next round.
              logger.warn(
                `What to watch of pipeline ${pipelineId} could not be read`,
                error,
              );
            });
            void watcher.probeStage(pipelineId, stage);
          },
          refreshDocument: pipelineId => pipelines.refresh(pipelineId),
        });

        registerPermissions({ ...services, store, environments });
        const authorizer = createAuthorizer({ ...services, environments });
        const { auditor } = services;
        const calls = { engine, store, authorizer, auditor };
        registerActions(services.actionsRegistry, calls);
        const senders = configuredSenders(config.senders);
        const asker = new SenderAsker({
          store,
          environments,
          receiver,
          now,
          logger,
        });
        services.httpRouter.use(
          createRouter({
            ...calls,
            fleet,
            changes: {
              access,
              comparer,
              forgeOf: repository => integrations.byUrl(repository)?.type,
            },
            previewer,
            httpAuth: services.httpAuth,
            logger,
            events: { senders, receiver },
            health,
            templates,
            maxBodyBytes: config.limits.requestBytes,
            baseUrl: await services.discovery.getExternalBaseUrl('promotions'),
          }),
        );
        authPolicies.forEach(policy =>
          services.httpRouter.addAuthPolicy(policy),
        );

        const refresh = { milliseconds: config.documents.refreshIntervalMs };
        lifecycle.addStartupHook(async () => {
          worker.start();
          queue.start({
            due: dueWork(store),
            handlers: workHandlers({ engine, worker, limits: config.limits }),
          });
          outbox.start();
          await forges.start(services.events);
          await listenForDeployments({
            events: services.events,
            topics: config.events.topics,
            senders,
            receiver,
            logger,
          });
          await pushes.listen(services.events, config.documents.pushTopics);
          const jobs = new SharedJobs({ scheduler, store, logger });
          await asker.schedule(jobs, senders.values());
          await jobs.schedule({
            id: 'read-documents',
            frequency: refresh,
            timeout: { minutes: 10 },
            fn: signal => pipelines.syncAll(signal),
          });
          await templates.schedule(jobs, refresh);
          await scheduler.scheduleTask({
            id: 'watch-pipelines',
            frequency: refresh,
            timeout: { minutes: 10 },
            scope: 'local',
            fn: async () => {
              await watched.sync();
              await store.forgetProbes(now());
              await store.placeFreight();
            },
          });
          await jobs.schedule({
            id: 'archive-history',
            frequency: { milliseconds: config.history.interval },
            initialDelay: { milliseconds: config.history.interval },
            timeout: { hours: 1 },
            fn: signal => historian.run(signal),
          });
          await startDelivery({
            fleet,
            jobs,
            telemetry,
            authorizer,
            auth,
            logger,
            now,
          });
          await jobs.watch();
        });
        lifecycle.addShutdownHook(async () => {
          // What it sends through stops now as well; what is left is sent by
          // other replicas, or at the next start.
          const sent = outbox.stop();
          histories.stop();
          comparer.stop();
          previewer.stop();
          await forges.stop();
          await engine.drainEvents();
          // The worker ends what the queue waits for, and gives it back.
          await Promise.all([watcher.stop(), queue.stop(), worker.stop()]);
          await sent;
        });
      },
    });
  },
});
