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
import { bareLoop, Cost, costOf, get, getBarely, leastOf } from './cpu';
import { CONDITIONS, nameOf, Outside } from './pipelines';
import { quietLogger } from './quietLogger';

const ROUNDS = 5;

/** What a probe takes that finds what it found before, beside the call alone. */
export async function costOfProbes(
  knex: Knex,
  outside: Outside,
  pipelines: number,
): Promise<Cost> {
  const count = pipelines * CONDITIONS.length;
  const urls = Array.from({ length: pipelines }, (_, n) =>
    CONDITIONS.map(type => `${outside.url}/${nameOf(n)}/${type}`),
  ).flat();
  const store = await openStore(knex);
  const { host } = new URL(outside.url);
  const { outboundFor, secretsFor } = createOutbounds({
    config: readConfig(
      new ConfigReader({ promotions: grantsFor(host) } as never),
    ),
    integrations: ScmIntegrations.fromConfig(new ConfigReader({})),
  });
  let asked = 0;
  const source = Object.assign(Object.create(httpConditionSource), {
    probe: (...args: Parameters<typeof httpConditionSource.probe>) => {
      asked += 1;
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
    asked = 0;
    documents.forEach(([id, document]) => watcher.watch(id, document, []));
    while (asked < count) {
      await new Promise(resolve => setTimeout(resolve, 20));
    }
    await new Promise(resolve => setTimeout(resolve, 500));
  };
  const costs: Cost[] = [];
  for (let n = 0; n < ROUNDS; n++) {
    await knex('probes').update({ due_at: 0 });
    const ours = await costOf(round);
    const peer = await costOf(() => bareLoop(urls, get));
    const bare = await costOf(() => bareLoop(urls, getBarely));
    costs.push({ ours, peer, bare });
  }
  await watcher.stop();
  return leastOf(costs, count);
}

export function grantsFor(host: string): object {
  return {
    grants: [{ name: 'bench', hosts: [{ host, allowLoopback: true }] }],
    limits: { callsPerHost: 8 },
  };
}
