/*
 * Measures the board request of the entity tab over HTTP, and how long it
 * stalls the event loop. The peer is the catalog's request for one entity, in
 * the same process.
 *
 *   yarn bench board [stages] [freight] [calls]
 */
import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { databaseServiceFactory } from '@backstage/backend-defaults/database';
import { schedulerServiceFactory } from '@backstage/backend-defaults/scheduler';
import { Entity } from '@backstage/catalog-model';
import catalogPlugin from '@backstage/plugin-catalog-backend';
import { catalogProcessingExtensionPoint } from '@backstage/plugin-catalog-node';
import { startBackend } from '@promotions/testkit/backend';
import { TestServer } from '@promotions/testkit/net';
import { reportDeployment } from '@promotions/testkit/http';
import fs from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';

import { threadCpuMs } from './lib/measure';

const [stages = 20, freight = 500, calls = 200] = process.argv
  .slice(2)
  .map(Number);
const SECRET = 'a-secret-of-the-benchmark';

/** A chain of stages with one gate each. */
function pipelineDocument(): string {
  return JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'bench' },
    spec: {
      stages: Array.from({ length: stages }, (_, n) => ({
        name: `stage-${n}`,
        targets: [{ name: `stage-${n}` }],
        gates: [{ expression: "freight.version != '0.0.0'" }],
      })),
    },
  });
}

function entityProviderModule(entity: Entity) {
  return createBackendModule({
    pluginId: 'catalog',
    moduleId: 'bench',
    register(reg) {
      reg.registerInit({
        deps: {
          processing: catalogProcessingExtensionPoint,
          logger: coreServices.logger,
        },
        async init({ processing }) {
          processing.addEntityProvider({
            getProviderName: () => 'bench',
            connect: connection =>
              connection.applyMutation({
                type: 'full',
                entities: [{ entity, locationKey: 'bench' }],
              }),
          });
        },
      });
    },
  });
}

async function main() {
  const document = await TestServer.start(() => ({ body: pipelineDocument() }));
  const location = `url:${document.url}/promotions.yaml`;
  const directory = await fs.mkdtemp(
    path.join(os.tmpdir(), 'promotions-bench-'),
  );
  const backend = await startBackend({
    entities: false,
    config: {
      backend: {
        database: { client: 'better-sqlite3', connection: { directory } },
        reading: { allow: [{ host: document.host }] },
      },
      promotions: {
        documents: { refreshInterval: { seconds: 2 } },
        senders: [{ name: 'bench', secrets: [SECRET] }],
      },
    },
    features: [
      databaseServiceFactory,
      schedulerServiceFactory,
      catalogPlugin,
      entityProviderModule({
        apiVersion: 'backstage.io/v1alpha1',
        kind: 'Component',
        metadata: {
          name: 'bench',
          annotations: {
            'promotions/pipeline-ref': location,
            'backstage.io/managed-by-location': location,
            'backstage.io/managed-by-origin-location': location,
          },
        },
        spec: { type: 'service', owner: 'team', lifecycle: 'production' },
      }),
    ],
  });
  const { port } = backend.server;
  const base = `http://127.0.0.1:${port()}/api`;
  const id = await waitForPipeline(base);
  await fill(base, id);
  await waitForQueues(base);
  const board = `${base}/promotions/pipelines/${id}/board`;
  const entity = `${base}/catalog/entities/by-name/component/default/bench`;
  const bytes = (await (await fetch(board)).text()).length;
  await measure(board, 20);
  await measure(entity, 20);
  const [ours, catalogTimes] = await measureAlternating([board, entity]);
  await printLongestStall('boards', () => measure(board, 50));
  await printLongestStall('decisions for all freight', () =>
    measure(`${base}/promotions/pipelines/${id}/decisions?stage=stage-0`, 20),
  );
  print('board', ours);
  print('catalog entity', catalogTimes);
  const ratio = (of: keyof Sample) =>
    (percentile(ours, of, 50) / percentile(catalogTimes, of, 50)).toFixed(2);
  console.log(
    `${stages} stages, ${freight} freight, ${calls} calls each, ${bytes} bytes per board; ratio of medians ${ratio(
      'elapsed',
    )}, of CPU time ${ratio('cpu')}`,
  );
  await backend.stop();
  await document.stop();
  await fs.rm(directory, { recursive: true, force: true });
}

async function waitForPipeline(base: string): Promise<string> {
  for (let attempt = 0; attempt < 120; attempt++) {
    const { items } = await json(`${base}/promotions/pipelines`);
    if (items?.length > 0) {
      return items[0].id;
    }
    await new Promise(resolve => setTimeout(resolve, 500));
  }
  throw new Error('The pipeline did not appear within a minute.');
}

/** Creates the freight. Every tenth is deployed to the first stage by an event. */
async function fill(base: string, id: string) {
  for (let n = 0; n < freight; n++) {
    const version = `1.0.${n}`;
    if (n % 10 === 0) {
      await sendEvent(base, id, version);
    } else {
      await json(`${base}/promotions/pipelines/${id}/freight`, {
        artifacts: [{ kind: 'generic', name: 'bench', version }],
      });
    }
  }
}

/** Waits until the queues are empty. */
async function waitForQueues(base: string) {
  for (let attempt = 0; attempt < 120; attempt++) {
    const { queues } = await json(`${base}/promotions/health`);
    const all: Array<{ waiting: number }> = Object.values(queues);
    if (all.every(({ waiting }) => waiting === 0)) {
      return;
    }
    await new Promise(resolve => setTimeout(resolve, 500));
  }
  throw new Error('The events were not processed within a minute.');
}

async function sendEvent(base: string, pipeline: string, revision: string) {
  await reportDeployment(
    `${base}/promotions`,
    { name: 'bench', secret: SECRET },
    { pipeline, stage: 'stage-0', target: 'stage-0', revision },
  );
}

async function json(url: string, body?: unknown) {
  const response = await fetch(url, {
    method: body === undefined ? 'GET' : 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: body === undefined ? undefined : JSON.stringify(body),
  });
  if (!response.ok) {
    throw new Error(
      `${url} returned ${response.status}: ${await response.text()}`,
    );
  }
  return response.json();
}

/** Milliseconds. `cpu` covers both client and server, which share the process. */
interface Sample {
  elapsed: number;
  cpu: number;
}

async function measureOnce(url: string): Promise<Sample> {
  const start = performance.now();
  const before = process.cpuUsage();
  const response = await fetch(url);
  await response.arrayBuffer();
  if (!response.ok) {
    throw new Error(`${url} returned ${response.status}`);
  }
  const { user, system } = process.cpuUsage(before);
  return {
    elapsed: performance.now() - start,
    cpu: (user + system) / 1000,
  };
}

async function measure(url: string, times: number) {
  for (let n = 0; n < times; n++) {
    await measureOnce(url);
  }
}

/** Alternates the URLs, so that changes in machine load affect them equally. */
async function measureAlternating(urls: string[]): Promise<Sample[][]> {
  const times: Sample[][] = urls.map(() => []);
  for (let n = 0; n < calls; n++) {
    for (const [index, url] of urls.entries()) {
      times[index].push(await measureOnce(url));
    }
  }
  return times;
}

/**
 * Prints the longest event loop stall in elapsed time and in CPU time. The
 * client runs in the same process, so its work is included.
 */
async function printLongestStall(name: string, work: () => Promise<void>) {
  let longest = 0;
  let isDone = false;
  let before = threadCpuMs();
  const tick = () => {
    const now = threadCpuMs();
    longest = Math.max(longest, now - before);
    before = now;
    if (!isDone) {
      setImmediate(tick);
    }
  };
  setImmediate(tick);
  const delay = monitorEventLoopDelay({ resolution: 1 });
  delay.enable();
  await work();
  delay.disable();
  isDone = true;
  const elapsed = (delay.max / 1e6).toFixed(0);
  console.log(
    `${name}: longest stall ${elapsed} ms, in CPU time ${longest.toFixed(
      0,
    )} ms`,
  );
}

function percentile(times: Sample[], of: keyof Sample, p: number): number {
  const sorted = times.map(sample => sample[of]).sort((x, y) => x - y);
  return sorted[
    Math.min(sorted.length - 1, Math.floor((sorted.length * p) / 100))
  ];
}

function print(name: string, times: Sample[]) {
  const [p50, p95, cpu] = [
    percentile(times, 'elapsed', 50),
    percentile(times, 'elapsed', 95),
    percentile(times, 'cpu', 50),
  ].map(value => value.toFixed(1));
  console.log(
    `${name.padEnd(16)} p50 ${p50} ms   p95 ${p95} ms   CPU ${cpu} ms`,
  );
}

// Backstage leaves connections to SQLite open, which keep the process alive.
main().then(
  () => process.exit(0),
  error => {
    console.error(error);
    process.exit(1);
  },
);
