/* A git server and a `Fleet`. Each message is a number of promotions to run. */
import { Remote } from '@promotions/testkit/git';
import { once } from 'node:events';
import { run } from '../lib/run';
import { Fleet } from './Fleet';

export interface Round {
  ms: number;
  /** Excludes the git processes. */
  cpuMs: number;
}

async function main() {
  const names = Array.from(
    { length: Number(process.argv[2]) },
    (_, n) => `app-${n}`,
  );
  const files = Object.fromEntries(
    names.map(name => [`${name}.yaml`, `${name}: none\n`]),
  );
  const remote = await Remote.start({}, files);
  const fleet = await Fleet.start(remote, Object.keys(files));
  process.on('message', async (count: number) => {
    const before = process.cpuUsage();
    const ms = await fleet.promote(count);
    const { user, system } = process.cpuUsage(before);
    process.send?.({ ms, cpuMs: (user + system) / 1e3 } satisfies Round);
  });
  process.send?.('ready');
  await once(process, 'disconnect');
  await fleet.stop();
  await remote.stop();
}

run(main);
