/*
 * Measures simultaneous promotions to one branch, from the first request to the
 * last completion. The peer is as many commits and pushes from one clone, to
 * the same server.
 *
 *   yarn bench pushes [files|many|slow|shared]...
 */
import { Remote } from '@promotions/testkit/git';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Fleet } from './git/Fleet';
import { plainGit } from './git/repositories';
import { line, ratio } from './lib/measure';
import { run } from './lib/run';

const CASES = ['files', 'many', 'slow', 'shared'];
const selected = process.argv.length > 2 ? process.argv.slice(2) : CASES;
if (!selected.every(name => CASES.includes(name))) {
  throw new Error(`Usage: yarn bench pushes [${CASES.join('|')}]...`);
}

interface Result {
  ms: number;
  byHandMs: number;
  /** Pushes that reached the server, and those of them that it rejected. */
  pushes: number;
  lost: number;
}

async function byHand(remote: Remote, files: string[]): Promise<number> {
  const clone = remote.workDir('by-hand');
  await plainGit(remote.dir, 'clone', '--quiet', remote.url, clone);
  const start = performance.now();
  for (const [n, file] of files.entries()) {
    await writeFile(join(clone, file), `app-${n}: by hand\n`);
    await plainGit(clone, 'commit', '--quiet', '--all', '--message=By hand');
    await plainGit(clone, 'push', '--quiet');
  }
  return performance.now() - start;
}

async function measure(
  files: string[],
  { delayMs = 0, withPeer = true } = {},
): Promise<Result> {
  const contents: Record<string, string> = {};
  files.forEach((file, n) => {
    contents[file] = `${contents[file] ?? ''}app-${n}: none\n`;
  });
  let pushes = 0;
  const remote = await Remote.start(
    {
      onPush: async moment => {
        if (moment === 'before') {
          pushes += 1;
          await sleep(delayMs);
        }
      },
    },
    contents,
  );
  try {
    const fleet = await Fleet.start(remote, files);
    const ms = await fleet.promote().finally(() => fleet.stop());
    const commits = (await remote.subjects()).length - 1;
    if (commits !== files.length) {
      throw new Error(`${files.length} promotions made ${commits} commits.`);
    }
    const lost = pushes - (await remote.server.pushes.read()).length;
    const result = { ms, pushes, lost };
    return { ...result, byHandMs: withPeer ? await byHand(remote, files) : 0 };
  } finally {
    await remote.stop();
  }
}

function print(name: string, result: Result, peerMs = result.byHandMs) {
  const { ms, pushes, lost } = result;
  const seconds = (value: number) => `${(value / 1000).toFixed(1)} s`;
  const counts = `${pushes} (${lost})`;
  line(name, seconds(ms), seconds(peerMs), ratio(ms, peerMs), counts);
}

const filesFor = (count: number) =>
  Array.from({ length: count }, (_, n) => `app-${n}.yaml`);

async function main() {
  // Warm up, so that the first case does not pay for compiling the code.
  await measure(filesFor(8), { withPeer: false });
  line('', 'promotions', 'peer', 'ratio', 'pushes (lost)');
  if (selected.includes('files') || selected.includes('many')) {
    const forty = await measure(filesFor(40));
    print('40 files, against pushes by hand', forty);
    if (selected.includes('many')) {
      const many = await measure(filesFor(400), { withPeer: false });
      print('400 files, against 40', many, forty.ms);
    }
  }
  if (selected.includes('slow')) {
    const slow = await measure(filesFor(40), { delayMs: 500 });
    print('40 files, 500 ms per push, against by hand', slow);
  }
  if (selected.includes('shared')) {
    const shared = await measure(Array(40).fill('values.yaml'));
    print('40 keys of one file, against pushes by hand', shared);
  }
}

run(main);
