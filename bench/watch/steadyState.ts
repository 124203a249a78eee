import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Backend } from '../engine/Backend';
import { BenchDatabase } from '../engine/databases';
import { MockServices, TTL_MS } from './pipelines';
import { grantsFor } from './probes';

const QUIET_MS = 5_000;
const TIMEOUT_MS = 15 * 60_000;
/** Covers two polls of every condition at the default interval. */
const MEASURED_MS = 60_000;

export interface SteadyState {
  probesPerSecond: number;
  /** Share of one core. */
  backend: number;
  databaseServer: number;
  /** Resident bytes. `idleMemory` is that of a backend with an empty plugin. */
  memory: number;
  idleMemory: number;
}

/** Measures a backend whose pipelines do not change. */
export async function measureSteadyState(
  database: BenchDatabase,
  services: MockServices,
): Promise<SteadyState> {
  const idle = await Backend.start(
    database,
    {},
    undefined,
    path.join(__dirname, 'emptyPlugin.ts'),
  );
  await sleep(QUIET_MS);
  const { rss: idleMemory } = await idle.send('memory');
  await idle.stop();
  await renewConditions(database);
  const backend = await Backend.start(
    database,
    grantsFor(new URL(services.url).host),
  );
  try {
    await untilQuiet(backend);
    const take = async () => ({
      at: performance.now(),
      probeCount: await probeCount(services),
      server: serverCpuMs(),
      ...(await backend.send('memory')),
    });
    const before = await take();
    await sleep(MEASURED_MS);
    const after = await take();
    const tookMs = after.at - before.at;
    return {
      probesPerSecond: (1e3 * (after.probeCount - before.probeCount)) / tookMs,
      backend: (after.cpuMs - before.cpuMs) / tookMs,
      databaseServer: (after.server - before.server) / tookMs,
      memory: after.rss,
      idleMemory,
    };
  } finally {
    await backend.stop();
  }
}

/** Renews all conditions, which may have expired during seeding. */
async function renewConditions(database: BenchDatabase): Promise<void> {
  const knex = database.connect();
  const now = Date.now();
  await knex('conditions').update({
    observed_at: now,
    expires_at: now + TTL_MS,
  });
  await knex.destroy();
}

async function probeCount({ url }: MockServices): Promise<number> {
  return Number(await (await fetch(`${url}/probe-count`)).json());
}

/** Waits until the backend has evaluated every pipeline after its start. */
async function untilQuiet(backend: Backend): Promise<void> {
  const end = Date.now() + TIMEOUT_MS;
  for (let before = -1; ; ) {
    const { passes } = await backend.send('busy');
    if (passes === before) {
      return;
    }
    if (Date.now() > end) {
      throw new Error('The backend did not become idle.');
    }
    before = passes;
    await sleep(QUIET_MS);
  }
}

/** CPU time of the PostgreSQL server that this process started. Linux only. */
function serverCpuMs(): number {
  const processes = fs
    .readdirSync('/proc')
    .filter(name => /^\d+$/.test(name))
    .flatMap(pid => statOf(pid));
  const main = processes.find(
    ({ name, parent }) => name === 'postgres' && parent === process.pid,
  );
  return processes
    .filter(({ pid, parent }) => pid === main?.pid || parent === main?.pid)
    .reduce((sum, { ticks }) => sum + ticks * 10, 0);
}

function statOf(pid: string) {
  try {
    const stat = fs.readFileSync(`/proc/${pid}/stat`, 'utf8');
    const [, name, rest] = /\((.*)\) (.*)/s.exec(stat) ?? [];
    const fields = rest.split(' ').map(Number);
    const [, parent] = fields;
    // Includes the time of exited child processes.
    const ticks = fields.slice(11, 15).reduce((sum, each) => sum + each, 0);
    return [{ pid: Number(pid), name, parent, ticks }];
  } catch {
    return [];
  }
}
