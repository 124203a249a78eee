/*
 * Measures a promotion that clones, edits, commits and pushes, from request to
 * completion. The peer is plain git on the same server: the same commands in a
 * small repository, and `git fetch` plus `git push` in an existing clone of a
 * large one. The peer edits another file, so that no promotion finds an outside
 * change to its version.
 *
 *   yarn bench git [commits] [megabytes]
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Remote } from '@promotions/testkit/git';
import { documentFor, Promoter } from './git/Promoter';
import { plainGit, fillRepository, VALUES } from './git/repositories';
import { median } from './git/median';
import { line, ratio } from './lib/measure';
import { run } from './lib/run';

const [commits = 100_000, megabytes = 500] = process.argv.slice(2).map(Number);
if (!(commits >= 1 && megabytes > 0)) {
  throw new Error('Usage: yarn bench git [commits] [megabytes]');
}

const ROUNDS = 7;
const PEER_FILE = 'by-hand.yaml';

async function timed(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

/** Alternates the two, so that changes in machine load affect them equally. */
async function compare(
  promoter: Promoter,
  peer: (round: number) => Promise<number>,
): Promise<{ ours: number; peers: number }> {
  const ours: number[] = [];
  const peers: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    ours.push(await promoter.promote());
    peers.push(await peer(round));
  }
  return { ours: median(ours), peers: median(peers) };
}

function print(name: string, { ours, peers }: { ours: number; peers: number }) {
  line(
    name,
    `${ours.toFixed(0)} ms`,
    `${peers.toFixed(0)} ms`,
    ratio(ours, peers),
  );
}

async function prepare(): Promise<Remote> {
  const remote = await Remote.start(
    {},
    { [VALUES]: 'image: none\n', [PEER_FILE]: 'image: none\n' },
  );
  await remote.commit(
    'Document',
    { 'promotions.yaml': documentFor(remote.url) },
    'document',
  );
  return remote;
}

const edit = (clone: string, value: string) =>
  writeFile(join(clone, PEER_FILE), `image: ${value}\n`);

async function measureSmall(remote: Remote, promoter: Promoter) {
  await promoter.promote();
  const result = await compare(promoter, round => {
    const clone = remote.workDir(`by-hand-${round}`);
    return timed(async () => {
      await plainGit(remote.dir, 'clone', '--quiet', remote.url, clone);
      await edit(clone, `by hand ${round}`);
      await plainGit(clone, 'commit', '--quiet', '--all', '--message=By hand');
      await plainGit(clone, 'push', '--quiet');
    });
  });
  print('small repository, against clone and push', result);
}

async function measureLarge(remote: Remote, promoter: Promoter) {
  const clone = remote.workDir('by-hand');
  const first = await promoter.promote();
  line('large repository, first promotion', `${first.toFixed(0)} ms`);
  await plainGit(remote.dir, 'clone', '--quiet', remote.url, clone);
  const result = await compare(promoter, async round => {
    const fetched = await timed(() => plainGit(clone, 'fetch', '--quiet'));
    await plainGit(clone, 'reset', '--quiet', '--hard', 'origin/main');
    await edit(clone, `by hand ${round}`);
    await plainGit(clone, 'commit', '--quiet', '--all', '--message=By hand');
    return fetched + (await timed(() => plainGit(clone, 'push', '--quiet')));
  });
  print('large repository, against fetch and push', result);
}

async function inRepository(
  measure: (remote: Remote, promoter: Promoter) => Promise<void>,
  fill?: (remote: Remote) => Promise<void>,
) {
  const remote = await prepare();
  try {
    await fill?.(remote);
    const promoter = await Promoter.start(remote);
    try {
      await measure(remote, promoter);
    } finally {
      await promoter.stop();
    }
  } finally {
    await remote.stop();
  }
}

async function main() {
  line('', 'promotion', 'plain git', 'ratio');
  await inRepository(measureSmall);
  const bytes = megabytes * 1e6;
  await inRepository(measureLarge, remote =>
    fillRepository(remote, { commits, bytes }),
  );
}

run(main);
