import { mockServices } from '@backstage/backend-test-utils';
import { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { TestDatabases } from '@promotions/testkit/databases';
import {
  createTestEngine,
  fencedOutboundTo,
  noSecrets,
  singleStagePipeline,
  TestEngine,
} from '@promotions/testkit/engine';
import { TestServer } from '@promotions/testkit/net';
import { WatchedPipelines } from '../../../integrations/watcher/WatchedPipelines';
import { Watcher } from '../../../integrations/watcher/Watcher';

/** Runs the steps of a single stage and probes its conditions, with a grant for the server. */
export async function startWatchedStage(
  databases: TestDatabases,
  server: TestServer,
  stage: Omit<StageDocument, 'name'>,
  runners: StepRunner[] = [],
): Promise<TestEngine> {
  const outboundFor = (
    _entity: Record<string, unknown>,
    { beforeEffect }: { beforeEffect?: () => Promise<void> } = {},
  ) => fencedOutboundTo([server.host], beforeEffect);
  const pipelines: { watched?: WatchedPipelines } = {};
  const setup = await createTestEngine(databases, {
    pipeline: singleStagePipeline({ stage }),
    now: () => new Date(),
    hooks: {
      // At the end of a test, the database may already be closed.
      stageTouched: id => void pipelines.watched?.refresh(id).catch(() => {}),
    },
  });
  const { access, registry, store } = setup;
  const shared = { access, outboundFor, logger: mockServices.logger.mock() };
  const watcher = new Watcher({
    probes: {
      ...shared,
      secretsFor: noSecrets,
      source: uses => registry.conditionSources.get(uses),
    },
    discovery: { ...shared, source: () => undefined, timeoutMs: 1_000 },
    discoveryIntervalMs: 60_000,
    concurrency: 4,
  });
  const { written } = access;
  access.written = (id, planned) => {
    written(id, planned);
    planned.stagesToProbe.forEach(name => void watcher.probeStage(id, name));
  };
  pipelines.watched = new WatchedPipelines(store, watcher);
  await pipelines.watched.sync();
  setup.startWorker({ runners, outboundFor });
  return {
    ...setup,
    stop: async () => {
      await Promise.all([setup.stop(), watcher.stop()]);
    },
  };
}
