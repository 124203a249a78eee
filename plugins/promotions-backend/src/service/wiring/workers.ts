import { promotionChanges } from '../../integrations/comparison/promotionChanges';
import { lookUpTag } from '../../integrations/discovery/queryRegistry';
import { readSnapshot } from '../../engine/changePipeline';
import { OutageMonitor } from '../../integrations/outages/OutageMonitor';
import {
  createAudiences,
  createOutboxSender,
} from '../../integrations/outbox/createOutboxSender';
import { HistoryArchiver } from '../../integrations/outbox/HistoryArchiver';
import { announce } from '../../integrations/outbox/signals';
import { PushGuard } from '../../execution/desiredState/PushGuard';
import { StepWorker } from '../../execution/worker/StepWorker';
import { Previewer } from '../../execution/preview/Previewer';
import { Core } from './core';

/** Creates the step worker, previewer, outbox sender and history archiver. */
export function createWorkers(parts: Core) {
  const { services, registry, config, logger, now, telemetry, store } = parts;
  const { outbounds, access, engine, uiBaseUrl } = parts;
  const stepOptions = {
    store,
    registry,
    outboundFor: outbounds.outboundFor,
    secretsFor: outbounds.secretsFor,
    now,
    logger,
    workDirBase: config.workingDirectory,
    uiBaseUrl,
    limits: config.limits,
  };
  const worker = new StepWorker({
    ...stepOptions,
    engine,
    guard: new PushGuard(store, parts.stepObserver),
    lookUpTag: async (id, image) =>
      lookUpTag(
        { ...stepOptions, source: uses => registry.freightSources.get(uses) },
        await readSnapshot(access, id, { partial: true }),
        image,
      ),
    reachFor: outbounds.reachFor,
    environments: parts.environmentsWithRetry,
    shippedChanges: async id => (await promotionChanges(parts, id)).source,
    traced: (work, step, run) => telemetry.attempt(work, step, run),
    changed: pipelineId => announce(services.signals, logger, pipelineId),
    pausedSince: config.pausedSince,
    leaseMs: config.limits.lease,
    drainMs: config.limits.drain,
  });
  const previewer = new Previewer({ ...stepOptions, access });
  const delivery = { services, access, config, appUrl: uiBaseUrl };
  const audiences = createAudiences(delivery);
  const outages = new OutageMonitor(access, audiences);
  const outbox = createOutboxSender(
    {
      ...delivery,
      sent: (kind, outcome) => telemetry.count('outbox', { kind, outcome }),
    },
    audiences,
  );
  const archiver = new HistoryArchiver({
    store,
    limits: config.history,
    now,
    logger,
    done: (outcome, count) => telemetry.count('history', { outcome }, count),
  });
  return { worker, previewer, outbox, outages, archiver };
}

export type Workers = ReturnType<typeof createWorkers>;
