/*
 * Prints the number of promotions per second.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { Backend } from '../engine/Backend';
import { postgres, sqlite } from '../engine/databases';
import { endSoaks, fill } from '../engine/fill';

const [kind, count = '200'] = process.argv.slice(2);

const WARM_UP_COUNT = 50;
/** Polling is rare because it loads the backend, which records the end time itself. */
const POLL_INTERVAL_MS = 1_000;
/** Time for the backend to notice new wake-up times. */
const LEAD_MS = 8_000;

async function main() {
  const database = await { sqlite, postgres }[kind as 'sqlite' | 'postgres']();
  const knex = database.connect(false);
  const warm = await fill(knex, WARM_UP_COUNT, database.concurrency);
  const measured = await fill(knex, Number(count), database.concurrency);
  const backend = await Backend.start(database);
  /** Makes all promotions due at once, and returns the time until the last ends. */
  const promote = async (ids: string[]) => {
    const begin = Date.now() + LEAD_MS;
    await backend.send('reset');
    await endSoaks(
      knex,
      ids,
      ids.map(() => begin),
    );
    while ((await backend.send('busy')).finished < ids.length) {
      await sleep(POLL_INTERVAL_MS);
    }
    return (await backend.send('busy')).finishedAt - begin;
  };
  try {
    await promote(warm);
    const ms = await promote(measured);
    process.stdout.write(`${(measured.length / ms) * 1000}\n`);
  } finally {
    await backend.stop();
    await knex.destroy();
    await database.remove();
  }
}

main().then(
  () => process.exit(0),
  error => {
    console.error(error);
    process.exit(1);
  },
);
