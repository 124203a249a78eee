import { resultWithin } from '@promotions/backstage-plugin-promotions-node/internal';
import { watchDeliveryMetrics } from '../../fleet/delivery/watchDeliveryMetrics';
import { dueWork } from '../../queue/dueWork';
import { workHandlers } from './workHandlers';
import { indexCommits } from '../../integrations/comparison/indexCommits';
import { SenderPoller } from '../../integrations/events/polling/SenderPoller';
import { listenForDeployments } from '../../integrations/events/DeploymentTopics';
import { Core } from './core';
import { digestRules } from './digestRules';
import { Documents } from './documents';
import { Api } from './serveApi';
import { Watching } from './watching';
import { Workers } from './workers';

/** Starts workers and scheduled jobs on startup, and stops them on shutdown. */
export function runInBackground(
  parts: Core & Workers & Watching & Documents & Api,
) {
  const { services, config, logger, now, telemetry, queue } = parts;
  const { store, fleet, reports, comparer, engine } = parts;
  const { worker, previewer, outbox, archiver, receiver, watcher } = parts;
  const { forges, watched, templates, pipelines, pushes, authorizer } = parts;
  const { senders, desiredStates, stepObserver } = parts;
  const { auth, lifecycle, scheduler } = services;
  const senderPoller = new SenderPoller({
    store,
    reports,
    receiver,
    now,
    logger,
  });
  const rules = digestRules(parts);
  const refresh = { milliseconds: config.documents.refreshIntervalMs };
  lifecycle.addStartupHook(async () => {
    await store.wakeIfRulesChanged(rules, now());
    worker.start();
    queue.start({
      due: dueWork(store),
      handlers: workHandlers({ engine, fleet, worker, limits: config.limits }),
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
    const { jobs } = parts;
    await senderPoller.schedule(jobs, senders.values());
    await jobs.schedule({
      id: 'read-documents',
      frequency: refresh,
      timeout: { minutes: 10 },
      fn: signal => pipelines.syncAll(signal),
    });
    await templates.schedule(jobs, refresh);
    await templates.generated.schedule(jobs, refresh);
    await jobs.schedule({
      id: 'poll-desired-state',
      frequency: { milliseconds: config.discovery.intervalMs },
      timeout: { minutes: 10 },
      fn: () => desiredStates.pollAll(),
    });
    await jobs.schedule({
      id: 'notify-outages',
      frequency: { seconds: 30 },
      initialDelay: { seconds: 30 },
      timeout: { minutes: 10 },
      fn: () => parts.outages.check(),
    });
    await scheduler.scheduleTask({
      id: 'watch-pipelines',
      frequency: refresh,
      timeout: { minutes: 10 },
      scope: 'local',
      fn: async () => {
        await watched.sync();
        await store.deleteStaleProbes(now());
      },
    });
    // Only one replica reads the documents, but each reports its own health.
    await scheduler.scheduleTask({
      id: 'check-catalog',
      frequency: { seconds: 30 },
      timeout: { minutes: 1 },
      scope: 'local',
      fn: () => parts.catalogMonitor.check(),
    });
    await scheduler.scheduleTask({
      id: 'resolve-reports',
      frequency: { seconds: 5 },
      timeout: { minutes: 10 },
      scope: 'local',
      fn: () => reports.resolveDue(),
    });
    await scheduler.scheduleTask({
      id: 'wake-releases',
      frequency: { minutes: 15 },
      timeout: { minutes: 10 },
      scope: 'local',
      fn: () => store.wakeReleasesInProgress(now()),
    });
    await scheduler.scheduleTask({
      id: 'audit-access',
      frequency: { minutes: 5 },
      timeout: { minutes: 10 },
      scope: 'local',
      fn: () => parts.accessAudit.scan(),
    });
    await scheduler.scheduleTask({
      id: 'audit-grants',
      frequency: { hours: 24 },
      initialDelay: { minutes: 5 },
      timeout: { minutes: 10 },
      scope: 'local',
      fn: () => parts.grantAudit.log(logger),
    });
    await jobs.schedule({
      id: 'archive-history',
      frequency: { milliseconds: config.history.interval },
      // The delay begins again at every restart, so it must be short.
      initialDelay: { minutes: 1 },
      timeout: { hours: 1 },
      fn: signal => archiver.run(signal),
    });
    watchDeliveryMetrics({ fleet, telemetry, authorizer, auth, logger, now });
    await jobs.schedule({
      id: 'index-commits',
      frequency: { seconds: 30 },
      initialDelay: { seconds: 30 },
      timeout: { hours: 1 },
      fn: signal => indexCommits(parts, signal),
    });
    await jobs.watch();
  });
  lifecycle.addShutdownHook(async () => {
    // Stop the outbox first, because the services it sends through are stopping
    // too. Other replicas or the next start deliver the rest.
    const outboxStopped = outbox.stop();
    const reportsStopped = reports.stop();
    desiredStates.stop();
    previewer.stop();
    parts.setupChecker.stop();
    await forges.stop();
    await reportsStopped;
    // Steps use these until they have finished or are halted.
    const stopGitReads = () => {
      stepObserver.stop();
      comparer.stop();
    };
    // Stop concurrently: the queue waits for jobs that the worker has to end
    // and release.
    await Promise.all([
      // A poll can hang until its timeout. Another replica repeats it.
      resultWithin(config.limits.drain, watcher.stop()),
      resultWithin(config.limits.drain, templates.generated.stop()),
      queue.stop(),
      worker.stop(stopGitReads),
    ]);
    stopGitReads();
    await store
      .wakeIfRulesReplaced(rules, now())
      .catch(error => logger.warn('Failed to hand over the pipelines', error));
    await outboxStopped;
  });
}
