/*
 * Measures the engine in its own process, on SQLite and PostgreSQL: promotions
 * per second, wake-up latency, memory, and how these grow with the number of
 * pipelines. The limit is a replay of one promotion's SQL statements without
 * the engine.
 *
 *   yarn bench engine [pipelines] [sqlite | postgres]
 */
import { Knex } from 'knex';
import { openStore } from '@promotions/testkit/fixtures';
import { Backend } from './engine/Backend';
import { BenchDatabase, postgres, sqlite } from './engine/databases';
import { endSoaks, fill, retryWhileLocked } from './engine/fill';
import { replay, unitsOf } from './engine/replay';
import { line, ratio } from './lib/measure';
import { run } from './lib/run';

const [largest = '10000', only] = process.argv.slice(2);
const maxPipelines = Number(largest);

/** Each measurement consumes unused pipelines. */
const MIN_PIPELINES = 500;
if (!(maxPipelines >= MIN_PIPELINES)) {
  throw new Error(
    `Expected at least ${MIN_PIPELINES} pipelines, got ${largest}.`,
  );
}

const SIZES = [100, 1_000]
  .filter(size => size < maxPipelines)
  .concat(maxPipelines);
/** Number of promotions in the throughput measurement. */
const BATCH = 100;
/** Number of soak times that end one by one in the latency measurement. */
const SOAKS = BATCH;
const SOAK_EVERY_MS = 150;
/** Time for the backend to notice new wake-up times. */
const LEAD_MS = 8_000;
const TIMEOUT_MS = 600_000;

/** Budgets that latency and memory are compared with. */
const LIMITS = { wakeMs: 1_000, memoryMb: 500 };

interface Measured {
  /** One entry per number of pipelines. */
  growth: Array<{ pipelines: number; passMs: number; perSecond: number }>;
  wakeP50: number;
  wakeP99: number;
  memory: number;
  statements: number;
  limit: number;
}

/** A seeded database and a running backend. */
interface Bench {
  knex: Knex;
  backend: Backend;
  /** IDs of pipelines that no measurement has used yet. */
  fresh: string[];
}

async function measure(database: BenchDatabase): Promise<Measured> {
  const knex = database.connect(false);
  const growth: Measured['growth'] = [];
  const concurrency = database.concurrency;
  let count = 0;
  const fresh: string[] = [];
  let wake = { p50: 0, p99: 0 };
  let memory = 0;
  let recorded: Awaited<ReturnType<typeof recordOne>> | undefined;
  for (const size of SIZES) {
    const seeded = await fill(knex, size - count, concurrency);
    count = size;
    // Passes that change nothing do not use up these pipelines.
    const sampled = seeded.slice(0, BATCH);
    fresh.splice(0, fresh.length, ...seeded);
    const backend = await Backend.start(database);
    const bench = { knex, backend, fresh };
    try {
      const passMs = await measurePasses(bench, sampled);
      const perSecond = await measurePromotions(bench);
      growth.push({ pipelines: size, passMs, perSecond });
      if (size === maxPipelines) {
        wake = await measureWaking(bench);
        memory = (await backend.send('memory')).rss;
        recorded = await recordOne(bench);
      }
    } finally {
      await backend.stop();
    }
  }
  const { units, from } = recorded!;
  const to = fresh.splice(-BATCH);
  await knex.destroy();
  const durable = database.connect();
  const limit = await replay(durable, units, { from, to, concurrency });
  await assertPromoted(durable, to);
  await durable.destroy();
  return {
    growth,
    wakeP50: wake.p50,
    wakeP99: wake.p99,
    memory,
    statements: units.flat().length,
    limit,
  };
}

/** Returns the milliseconds per pass when many pipelines are due at once. */
async function measurePasses(
  { knex, backend }: Bench,
  ids: string[],
): Promise<number> {
  const store = await openStore(knex);
  // The first rounds warm up the JIT compiler.
  for (let round = 0; round < 3; round++) {
    await untilQuiet(backend);
    await backend.send('reset');
    await retryWhileLocked(() => store.wakePipelines(new Date(), ids));
    await until(async () => (await backend.send('busy')).passes >= ids.length);
  }
  await untilQuiet(backend);
  const { passes, firstPassAt, lastPassAt } = await backend.send('busy');
  return (lastPassAt - firstPassAt) / (passes - 1);
}

/** Returns promotions per second, for a batch that becomes eligible at once. */
async function measurePromotions(bench: Bench): Promise<number> {
  const { knex, backend } = bench;
  const ids = bench.fresh.splice(-BATCH);
  const begin = Date.now() + LEAD_MS;
  await backend.send('reset');
  await endSoaks(
    knex,
    ids,
    ids.map(() => begin),
  );
  await until(async () => (await backend.send('busy')).finished === BATCH);
  const { finishedAt } = await backend.send('busy');
  return (BATCH / (finishedAt - begin)) * 1000;
}

/** Measures the delay from the end of a soak time to the promotion. */
async function measureWaking(bench: Bench) {
  const { knex, backend } = bench;
  const ids = bench.fresh.splice(-SOAKS);
  const begin = Date.now() + LEAD_MS;
  const ends = ids.map((_, n) => begin + n * SOAK_EVERY_MS);
  await backend.send('reset');
  await endSoaks(knex, ids, ends);
  await until(async () => (await backend.send('busy')).finished === SOAKS);
  const { created } = await backend.send('busy');
  const delays = ids
    .map((id, n) => {
      const found = created.find(each => each.pipelineId === id);
      return found ? found.at - ends[n] : Infinity;
    })
    .sort((item, other) => item - other);
  const at = (share: number) =>
    delays[Math.min(delays.length - 1, Math.floor(delays.length * share))];
  return { p50: at(0.5), p99: at(0.99) };
}

/** Records the SQL statements of one promotion. */
async function recordOne(bench: Bench) {
  const { knex, backend } = bench;
  const [from] = bench.fresh.splice(-1);
  await untilQuiet(backend);
  await endSoaks(knex, [from], [Date.now() + LEAD_MS]);
  await backend.send('reset');
  await backend.send('record');
  await until(async () => (await backend.send('busy')).finished === 1);
  await untilQuiet(backend);
  const { statements } = await backend.send('recorded');
  return { from, units: unitsOf(statements, from) };
}

/** Waits until the backend has stopped committing. */
async function untilQuiet(backend: Backend): Promise<void> {
  let before = -1;
  await until(async () => {
    await sleep(1_500);
    const { count } = await backend.send('busy');
    const isQuiet = count === before;
    before = count;
    return isQuiet;
  });
}

/** Guards against a replay that is fast because it changed nothing. */
async function assertPromoted(knex: Knex, ids: string[]): Promise<void> {
  const count = await promoted(knex, ids);
  if (count !== ids.length) {
    throw new Error(`The replay created ${count} of ${ids.length} promotions.`);
  }
}

async function promoted(knex: Knex, ids: string[]): Promise<number> {
  const [{ count }] = await knex('promotions')
    .whereIn('pipeline_id', ids)
    .where({ phase: 'Succeeded' })
    .count({ count: '*' });
  return Number(count);
}

async function until(condition: () => Promise<boolean>): Promise<void> {
  const end = Date.now() + TIMEOUT_MS;
  while (!(await condition())) {
    if (Date.now() > end) {
      throw new Error('Timed out after ten minutes.');
    }
    await sleep(100);
  }
}

function sleep(ms: number): Promise<void> {
  return new Promise(resolve => setTimeout(resolve, ms));
}

function print(name: string, result: Measured) {
  const { growth, limit, memory } = result;
  const last = growth[growth.length - 1];
  console.log(`\n${name}`);
  for (const { pipelines, passMs, perSecond } of growth) {
    line(
      `  with ${pipelines} pipelines`,
      `${passMs.toFixed(1)} ms/pass`,
      `${perSecond.toFixed(0)} promotions/s`,
    );
  }
  line(
    '  limit: the same statements alone',
    `${result.statements} each`,
    `${limit.toFixed(0)} promotions/s`,
  );
  line('  ratio', ratio(last.perSecond, limit));
  line(
    '  soak end to promotion, p50 and p99',
    `${result.wakeP50} ms`,
    `${result.wakeP99} ms`,
    `${ratio(result.wakeP99, LIMITS.wakeMs)} ${LIMITS.wakeMs} ms`,
  );
  line(
    `  memory with ${maxPipelines} pipelines`,
    `${(memory / 1e6).toFixed(0)} MB`,
    `${ratio(memory / 1e6, LIMITS.memoryMb)} ${LIMITS.memoryMb} MB`,
  );
}

const DATABASES = { sqlite, postgres };

async function main() {
  const selected = Object.entries(DATABASES).filter(
    ([name]) => !only || name === only,
  );
  for (const [, open] of selected) {
    const database = await open();
    try {
      print(database.name, await measure(database));
    } finally {
      await database.remove();
    }
  }
}

run(main);
