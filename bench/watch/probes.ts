import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import {
  createOutbounds,
  httpConditionSource,
  readConfig,
  Watcher,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { openStore } from '@promotions/testkit/fixtures';
import { bareLoop, Cost, costOf, get, getRaw, minPerOperation } from './cpu';
import { CONDITIONS, nameOf, MockServices } from './pipelines';
import { quietLogger } from './quietLogger';

const ROUNDS = 5;

/** Measures a probe whose result is unchanged, against the request alone. */
export async function costOfProbes(
  knex: Knex,
  services: MockServices,
  pipelines: number,
): Promise<Cost> {
  const count = pipelines * CONDITIONS.length;
  const urls = Array.from({ length: pipelines }, (_, n) =>
    CONDITIONS.map(type => `${services.url}/${nameOf(n)}/${type}`),
  ).flat();
  const store = await openStore(knex);
  const { host } = new URL(services.url);
  const { outboundFor, secretsFor } = createOutbounds({
    config: readConfig(
      new ConfigReader({ promotions: grantsFor(host) } as never),
    ),
    integrations: ScmIntegrations.fromConfig(new ConfigReader({})),
  });
  let probeCount = 0;
  const source = Object.assign(Object.create(httpConditionSource), {
    probe: (...args: Parameters<typeof httpConditionSource.probe>) => {
      probeCount += 1;
      return httpConditionSource.probe(...args);
    },
  });
  const shared = {
    access: {
      store,
      now: () => new Date(),
      configured: {
        policies: [],
        freezes: [],
        overrides: { maxDurationMs: 0 },
      },
      written: () => {},
    } as never,
    logger: quietLogger,
    outboundFor,
  };
  const watcher = new Watcher({
    probes: { ...shared, secretsFor, source: () => source },
    discovery: { ...shared, source: () => undefined, timeoutMs: 10_000 },
    discoveryIntervalMs: 60_000,
    concurrency: 8,
  });
  const documents: Array<[string, Pipeline]> = [];
  for (const id of await knex('pipelines').limit(pipelines).pluck('id')) {
    documents.push([id, (await store.getPipelineDocument(id))!.pipeline!]);
  }
  const round = async () => {
    probeCount = 0;
    documents.forEach(([id, document]) => watcher.watch(id, document, []));
    while (probeCount < count) {
      await new Promise(resolve => setTimeout(resolve, 20));
    }
    await new Promise(resolve => setTimeout(resolve, 500));
  };
  const costs: Cost[] = [];
  for (let n = 0; n < ROUNDS; n++) {
    await knex('probes').update({ due_at: 0 });
    const ours = await costOf(round);
    const peer = await costOf(() => bareLoop(urls, get));
    const bare = await costOf(() => bareLoop(urls, getRaw));
    costs.push({ ours, peer, bare });
  }
  await watcher.stop();
  return minPerOperation(costs, count);
}

export function grantsFor(host: string): object {
  return {
    grants: [{ name: 'bench', hosts: [{ host, allowLoopback: true }] }],
    limits: { callsPerHost: 8 },
  };
}
