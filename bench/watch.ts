/*
 * What it costs to keep an eye on pipelines in which nothing happens, on SQLite
 * and on PostgreSQL: to look at conditions, to read documents, and to have the
 * backend run at all. Beside it what the same calls cost in a bare loop, and the
 * memory of a backend whose plugin does nothing.
 *
 *   yarn bench:watch [pipelines] [seconds between looks] [sqlite | postgres]
 *
 * 1,000 pipelines every 3 seconds are looked at as often as 10,000 every 30.
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { freePorts } from '@promotions/testkit/net';
import { BenchDatabase, postgres, sqlite } from './engine/databases';
import { line } from './lib/measure';
import { run } from './lib/run';
import { Cost } from './watch/cpu';
import { costOfDocuments } from './watch/documents';
import { CONDITIONS, declare, Outside } from './watch/pipelines';
import { costOfProbes } from './watch/probes';
import { AtRest, measureAtRest } from './watch/rest';

const [given = '10000', seconds = '30', only] = process.argv.slice(2);
const pipelines = Number(given);
const every = Number(seconds);
if (!(pipelines >= 100 && every >= 1)) {
  throw new Error(
    `Give at least 100 pipelines and 1 second, not ${given} and ${seconds}.`,
  );
}

/** So many are enough to know what one costs. */
const FEW = Math.min(pipelines, 2_000);

const AIMS = { ratio: 1.5, core: 1 / 3, memory: 100e6 };

async function startOutside(): Promise<Outside> {
  const [port] = await freePorts(1);
  const server = fork(path.join(__dirname, 'watch/outside.ts'), [
    String(port),
    String(FEW),
    String(every),
  ]);
  await once(server, 'message');
  return { url: `http://127.0.0.1:${port}`, every };
}

function aim(text: string, reached: boolean): string {
  return `${text} ${reached ? 'reached' : 'missed'}`;
}

function printCost(name: string, { ours, peer, bare }: Cost) {
  const us = (value: number) => `${value.toFixed(0)} µs`;
  const ratio = ours / peer;
  line(
    `  ${name}`,
    us(ours),
    `of ${us(peer)}`,
    `ratio ${ratio.toFixed(2)}`,
    aim(`aim ${AIMS.ratio}`, ratio <= AIMS.ratio),
  );
  if (bare !== undefined && bare !== peer) {
    line('    the least that Node.js needs for the call', us(bare));
  }
}

function printAtRest(rest: AtRest, { bare = 0 }: Cost) {
  const percent = (share: number) => `${(100 * share).toFixed(0)} %`;
  const mb = (bytes: number) => `${(bytes / 1e6).toFixed(0)} MB`;
  const calls = (rest.probesPerSecond * bare) / 1e6;
  const beside = rest.backend - calls;
  const more = rest.memory - rest.idleMemory;
  line(
    `  ${pipelines} pipelines, of a core`,
    `${rest.probesPerSecond.toFixed(0)} probes/s`,
    percent(rest.backend),
    `${percent(beside)} beside calls`,
    aim('aim a third', beside < AIMS.core),
  );
  if (rest.databaseServer > 0) {
    line('    the database server', '', percent(rest.databaseServer));
  }
  line(
    '    memory',
    mb(rest.memory),
    `of ${mb(rest.idleMemory)}`,
    `${mb(more)} more`,
    aim('aim 100 MB', more <= AIMS.memory),
  );
}

async function measure(database: BenchDatabase, outside: Outside) {
  const knex = database.connect(false);
  await declare(knex, outside, { from: 0, to: FEW });
  console.log(`\n${database.name}`);
  const probe = await costOfProbes(knex, outside, FEW);
  printCost('a condition that is as it was', probe);
  printCost(
    'a document that is as it was',
    await costOfDocuments(knex, outside, FEW),
  );
  await declare(knex, outside, { from: FEW, to: pipelines });
  await knex.destroy();
  printAtRest(await measureAtRest(database, outside), probe);
}

const DATABASES = { sqlite, postgres };

async function main() {
  const outside = await startOutside();
  const perSecond = (pipelines * CONDITIONS.length) / every;
  console.log(
    `${pipelines} pipelines with ${
      CONDITIONS.length
    } conditions each: ${perSecond.toFixed(0)} probes a second`,
  );
  for (const [name, open] of Object.entries(DATABASES)) {
    if (!only || name === only) {
      const database = await open();
      try {
        await measure(database, outside);
      } finally {
        await database.remove();
      }
    }
  }
}

run(main);
