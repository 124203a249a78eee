/*
 * Measures the intake of deployment events on SQLite and PostgreSQL: the
 * sustained rate, lost events, and the time until all are processed. The limit
 * is the rate at which the database alone commits the same row.
 *
 *   yarn bench events [pipelines] [per second] [seconds]
 */
import { Knex } from 'knex';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '@promotions/testkit/net';
import { Backend } from './engine/Backend';
import { BenchDatabase, postgres, sqlite } from './engine/databases';
import { declarePipelines } from './events/pipelines';
import { SendResults, SECRET, Sender, SENDER } from './events/Sender';
import { line, ms } from './lib/measure';

const [pipelines = 1000, perSecond = 500, seconds = 60] = process.argv
  .slice(2)
  .map(Number);

const BARE_SECONDS = 5;
const FULL_LOAD_SECONDS = 10;
const CONCURRENCY = 100;
const SETTLED_WITHIN_MS = 60_000;
/** Maximum CPU share of an idle backend. */
const IDLE_CPU_SHARE = 0.1;

interface Measured {
  database: string;
  steady: SendResults;
  /** Accepted events that are not stored. */
  lost: number;
  unsettled: number;
  /** Time from the last response until the last event is processed. */
  settledMs: number;
  /** Accepted events per second at full load. */
  maxRate: number;
  /** Single-row commits per second of the database alone. */
  bare: number;
  memory: number;
}

async function measure(database: BenchDatabase): Promise<Measured> {
  const knex = database.connect();
  const entities = await declarePipelines(knex, pipelines);
  const [port] = await freePorts(1);
  const backend = await Backend.start(
    database,
    {
      senders: [{ name: SENDER, secrets: [SECRET] }],
      events: { senderPerSecond: 100_000, senderBurst: 100_000 },
    },
    port,
  );
  const sender = new Sender(port, entities);
  try {
    await waitUntilIdle(backend);
    const steady = await sender.sendAtRate(perSecond, seconds);
    const settledAt = await settle(knex);
    const stored = await count(knex('deployment_events'));
    const unsettled = await count(pending(knex));
    const { rss } = await backend.send('memory');
    const fullLoad = await sender.sendAtFullLoad(
      CONCURRENCY,
      FULL_LOAD_SECONDS,
    );
    await settle(knex);
    await backend.stop();
    return {
      database: database.name,
      steady,
      lost: steady.accepted - stored,
      unsettled,
      settledMs: settledAt - steady.lastAt,
      maxRate: fullLoad.accepted / FULL_LOAD_SECONDS,
      bare: await bareRate(knex, database.concurrency),
      memory: rss,
    };
  } finally {
    sender.close();
    await knex.destroy();
    await database.remove();
  }
}

function pending(knex: Knex) {
  return knex('deployment_events').whereNotNull('event');
}

async function count(query: Knex.QueryBuilder): Promise<number> {
  const [row] = await query.count({ total: '*' });
  return Number(row.total);
}

/** Waits until the backend has evaluated every pipeline after its start. */
async function waitUntilIdle(backend: Backend): Promise<void> {
  let before = 0;
  for (;;) {
    const { cpuMs } = await backend.send('memory');
    if (cpuMs - before < IDLE_CPU_SHARE * 1000) {
      return;
    }
    before = cpuMs;
    await sleep(1000);
  }
}

/** Waits until all events are processed, and returns when the last one was. */
async function settle(knex: Knex): Promise<number> {
  const end = Date.now() + SETTLED_WITHIN_MS;
  while (Date.now() < end && (await count(pending(knex))) > 0) {
    await sleep(100);
  }
  const [row] = await knex('deployment_events').max({ at: 'settled_at' });
  return Number(row.at ?? Date.now());
}

/** Commits one row per transaction, on as many connections as the backend has. */
async function bareRate(knex: Knex, concurrency: number): Promise<number> {
  const [template] = await knex('deployment_events').limit(1);
  const end = performance.now() + BARE_SECONDS * 1000;
  let committed = 0;
  const work = async (worker: number) => {
    for (let n = 0; performance.now() < end; n++) {
      await knex.transaction(tx =>
        tx('deployment_events').insert({
          ...template,
          sender: `bare-${worker}`,
          event_id: `event-${n}`,
        }),
      );
      committed += 1;
    }
  };
  const start = performance.now();
  await Promise.all(
    Array.from({ length: concurrency }, (_, worker) => work(worker)),
  );
  return (committed / (performance.now() - start)) * 1000;
}

function percentile(times: number[], share: number): number {
  const sorted = [...times].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))];
}

function print(measured: Measured[]) {
  const row = (name: string, value: (of: Measured) => string) =>
    line(name, ...measured.map(value));
  row('', ({ database }) => database);
  row('sent per second', () => String(perSecond));
  row('accepted', ({ steady }) => String(steady.accepted));
  row('retried', ({ steady }) => String(steady.retried));
  row('refused', ({ steady }) => String(steady.refused));
  row('lost', ({ lost }) => String(lost));
  row('response time, p50', ({ steady }) => ms(percentile(steady.times, 0.5)));
  row('response time, p99', ({ steady }) => ms(percentile(steady.times, 0.99)));
  row('all processed after', ({ settledMs }) => ms(Math.max(0, settledMs)));
  row('unprocessed', ({ unsettled }) => String(unsettled));
  row('memory', ({ memory }) => `${Math.round(memory / 1e6)} MB`);
  row('accepted per second at full load', ({ maxRate }) => maxRate.toFixed(0));
  row('limit: database commits per second', ({ bare }) => bare.toFixed(0));
  row('ratio', ({ maxRate, bare }) => (maxRate / bare).toFixed(2));
}

async function main() {
  const measured = [
    await measure(await sqlite()),
    await measure(await postgres()),
  ];
  print(measured);
  const passed = measured.every(
    ({ steady, lost, unsettled, settledMs }) =>
      steady.accepted === perSecond * seconds &&
      lost === 0 &&
      unsettled === 0 &&
      settledMs < SETTLED_WITHIN_MS,
  );
  process.exitCode = passed ? 0 : 1;
}

main().catch(error => {
  process.stderr.write(`${error.stack}\n`);
  process.exitCode = 1;
});
