/*
 * Measures the cost of polling idle pipelines on SQLite and PostgreSQL: probing
 * conditions, rereading documents, and the whole backend. The peers are the
 * same requests in a bare loop, and the memory of a backend with an empty
 * plugin. It also counts the requests for the desired state of up to 1,000 idle
 * stages in one repository; `git` runs only that.
 *
 *   yarn bench watch [pipelines] [poll interval in seconds] [sqlite | postgres | git]
 *
 * 1,000 pipelines every 3 seconds cause as many probes as 10,000 every 30.
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { freePorts } from '@promotions/testkit/net';
import { BenchDatabase, postgres, sqlite } from './engine/databases';
import { line, ratio } from './lib/measure';
import { run } from './lib/run';
import { Cost } from './watch/cpu';
import { printCostOfDesiredState } from './watch/desiredState';
import { costOfDocuments } from './watch/documents';
import { CONDITIONS, declare, MockServices } from './watch/pipelines';
import { costOfProbes } from './watch/probes';
import { SteadyState, measureSteadyState } from './watch/steadyState';

const [pipelinesArg = '10000', seconds = '30', only] = process.argv.slice(2);
const pipelines = Number(pipelinesArg);
const every = Number(seconds);
if (!(pipelines >= 100 && every >= 1)) {
  throw new Error(
    `Expected at least 100 pipelines and 1 second, got ${pipelinesArg} and ${seconds}.`,
  );
}

/** Number of pipelines used to measure the cost of one probe or document. */
const SAMPLE_SIZE = Math.min(pipelines, 2_000);

async function startMockServices(): Promise<MockServices> {
  const [port] = await freePorts(1);
  const server = fork(path.join(__dirname, 'watch/mockServices.ts'), [
    String(port),
    String(SAMPLE_SIZE),
    String(every),
  ]);
  await once(server, 'message');
  return { url: `http://127.0.0.1:${port}`, every };
}

function printCost(name: string, { ours, peer, bare }: Cost) {
  const us = (value: number) => `${value.toFixed(0)} µs`;
  line(`  ${name}`, us(ours), `peer ${us(peer)}`, ratio(ours, peer));
  if (bare !== undefined && bare !== peer) {
    line('    limit: a bare Node.js request', us(bare));
  }
}

function printSteadyState(state: SteadyState, { bare = 0 }: Cost) {
  const percent = (share: number) => `${(100 * share).toFixed(0)} %`;
  const mb = (bytes: number) => `${(bytes / 1e6).toFixed(0)} MB`;
  const calls = (state.probesPerSecond * bare) / 1e6;
  const overhead = state.backend - calls;
  line(
    `  ${pipelines} pipelines, share of a core`,
    `${state.probesPerSecond.toFixed(0)} probes/s`,
    percent(state.backend),
    `${percent(overhead)} without requests`,
  );
  if (state.databaseServer > 0) {
    line('    the database server', '', percent(state.databaseServer));
  }
  line(
    '    memory',
    mb(state.memory),
    `peer ${mb(state.idleMemory)}`,
    ratio(state.memory, state.idleMemory),
  );
}

async function measure(database: BenchDatabase, services: MockServices) {
  const knex = database.connect(false);
  await declare(knex, services, { from: 0, to: SAMPLE_SIZE });
  console.log(`\n${database.name}`);
  const probe = await costOfProbes(knex, services, SAMPLE_SIZE);
  printCost('an unchanged condition', probe);
  printCost(
    'an unchanged document',
    await costOfDocuments(knex, services, SAMPLE_SIZE),
  );
  await declare(knex, services, { from: SAMPLE_SIZE, to: pipelines });
  await knex.destroy();
  printSteadyState(await measureSteadyState(database, services), probe);
}

const DATABASES = { sqlite, postgres };

async function main() {
  const services = await startMockServices();
  const perSecond = (pipelines * CONDITIONS.length) / every;
  console.log(
    `${pipelines} pipelines with ${
      CONDITIONS.length
    } conditions each: ${perSecond.toFixed(0)} probes per second`,
  );
  for (const [name, open] of Object.entries(DATABASES)) {
    if (!only || name === only) {
      const database = await open();
      try {
        await measure(database, services);
      } finally {
        await database.remove();
      }
    }
  }
  if (!only || only === 'git') {
    await printCostOfDesiredState(Math.min(pipelines, 1_000));
  }
}

run(main);
