import { createMockDirectory } from '@backstage/backend-test-utils';
import {
  Condition,
  normalizeStage,
  Promotion,
  StageDocument,
} from '@promotions/backstage-plugin-promotions-common';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { TestDatabases } from '@promotions/testkit/databases';
import { TestServer } from '@promotions/testkit/net';
import { goodDocument, pipeline } from '@promotions/testkit/fixtures';
import { ADA, fencedOutboundTo, rulesOf } from '@promotions/testkit/engine';
import { httpConditionSource } from '../../../sources/http';
import { httpRunner } from '../../../steps/http/http';
import { DatabaseStore } from '../../../store/DatabaseStore';
import { WatchedPipelines } from '../../../watch/WatchedPipelines';
import { Watcher } from '../../../watch/Watcher';
import { PipelineAccess } from '../../changePipeline';
import { createEngine } from '../../createEngine';
import { createRegistry } from '../../registry';
import { RunningWorker, wakes } from '@promotions/testkit/engine';

const { logger } = createMockStepContext({ config: {} });
const directory = createMockDirectory();

export type LiveStage = Awaited<ReturnType<typeof liveStage>>;

/** Engine, worker, watcher, steps and sources as they are, on a real store. */
export async function liveStage(
  databases: TestDatabases,
  server: TestServer,
  stage: Omit<StageDocument, 'name'>,
  runners: StepRunner[] = [],
) {
  directory.clear();
  const { database } = await databases.create();
  const parts: { worker?: RunningWorker; watched?: WatchedPipelines } = {};
  const store = await DatabaseStore.create({
    database,
    enqueue: wakes(() => (parts.worker ? [parts.worker] : [])),
  });
  const now = () => new Date();
  const { id } = await store.savePipelineDocument(
    goodDocument({
      pipeline: pipeline({
        stages: [
          normalizeStage({ name: 'dev', ...stage }, { origins: ['app'] }),
        ],
      }),
    }),
    now(),
  );
  const access: PipelineAccess = {
    store,
    now,
    ...rulesOf(),
    written: () => {},
  };
  const engine = createEngine(access, {
    stageTouched: pipelineId => {
      // At the end of a test there may be nothing left to ask.
      parts.watched?.refresh(pipelineId).catch(() => undefined);
    },
    refreshDocument: async () => {},
  });
  const registry = createRegistry();
  registry.addStepRunner(httpRunner, ...runners);
  registry.addConditionSource(httpConditionSource);
  const outboundFor = (
    _entity: Record<string, unknown>,
    { beforeEffect }: { beforeEffect?: () => Promise<void> } = {},
  ) => fencedOutboundTo([server.host], beforeEffect);
  const worker = new RunningWorker({
    queued: store,
    engine,
    registry,
    outboundFor,
    workDirBase: directory.resolve('work'),
  });
  parts.worker = worker;
  const outside = { access, outboundFor, logger };
  const watcher = new Watcher({
    probes: {
      ...outside,
      source: uses => registry.conditionSources.get(uses),
    },
    discovery: {
      ...outside,
      source: () => undefined,
      timeoutMs: 1_000,
    },
    discoveryIntervalMs: 60_000,
    concurrency: 4,
  });
  const watched = new WatchedPipelines(store, watcher, () => {});
  parts.watched = watched;
  await watched.sync();
  return {
    id,
    store,
    engine,
    promote: async (version: string): Promise<Promotion> => {
      const { freight } = await engine.createFreight(
        id,
        { artifacts: [{ kind: 'generic', name: 'app', version }] },
        ADA,
      );
      const { promotion } = await engine.createPromotion(
        id,
        { stage: 'dev', freight: freight.id },
        ADA,
      );
      return promotion!;
    },
    snapshot: async () => (await store.readSnapshot(id))!,
    condition: async (type: string): Promise<Condition | undefined> =>
      (await store.readSnapshot(id))!.conditions.find(c => c.type === type),
    stop: async () => {
      await Promise.all([worker.stop(), watcher.stop()]);
    },
  };
}
