import { readdir, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import { BareRemote } from '@promotions/testkit/git';
import { openOutbound } from '../__testUtils__/Flow';
import { DEFAULT_GIT_LIMITS, GitLimits } from '../git/limits';
import { resolveAccess } from '../git/remote';
import { sizeOf } from '../git/size';
import { Detail, RepositoryCache } from './RepositoryCache';

const DAY = 24 * 60 * 60 * 1000;

describe('RepositoryCache', () => {
  let remote: BareRemote;
  let root: string;

  beforeEach(async () => {
    remote = await BareRemote.start({}, { 'a/file': 'x'.repeat(100) });
    root = join(remote.dir, 'cache');
  });

  afterEach(() => remote.stop());

  const cacheWith = (limits: Partial<GitLimits> = {}) =>
    new RepositoryCache(root, { ...DEFAULT_GIT_LIMITS, ...limits });

  async function fetch(cache: RepositoryCache, detail: Detail) {
    const access = await resolveAccess(openOutbound(), remote.url);
    return cache.fetch(
      access,
      {
        ref: 'refs/heads/main',
        detail,
        signal: new AbortController().signal,
      },
      async directory => directory,
    );
  }

  async function unusedFor(directory: string, days: number) {
    const then = new Date(Date.now() - days * DAY);
    await utimes(join(directory, 'config'), then, then);
  }

  it('evicts expired entries', async () => {
    const cache = cacheWith({ maxAgeMs: 7 * DAY });
    const old = await fetch(cache, 'commits');
    const young = await fetch(cache, 'trees');
    await unusedFor(old, 8);
    await unusedFor(young, 6);

    await cache.evict();

    expect(await readdir(root)).toEqual([young.slice(root.length + 1)]);
    // It is fetched again.
    expect(await fetch(cache, 'commits')).toBe(old);
  });

  it('evicts the least recently used entries down to the size limit', async () => {
    const cache = cacheWith();
    const older = await fetch(cache, 'commits');
    const newer = await fetch(cache, 'trees');
    await unusedFor(older, 2);
    await unusedFor(newer, 1);

    await cacheWith({ maxBytes: (await sizeOf(root)) - 1 }).evict();

    expect(await readdir(root)).toEqual([newer.slice(root.length + 1)]);
  });

  it('evicts periodically during use', async () => {
    const before = await fetch(cacheWith(), 'commits');
    await unusedFor(before, 100);

    const after = await fetch(cacheWith(), 'trees');

    expect(await readdir(root)).toEqual([after.slice(root.length + 1)]);
  });

  it('rejects a repository above the size limit', async () => {
    const cache = cacheWith({ maxRepositoryBytes: 100 });

    await expect(fetch(cache, 'commits')).rejects.toMatchObject({
      message: expect.stringMatching(
        /^[^:]+ exceeds the size limit of 100 bytes/,
      ),
      terminal: true,
    });

    expect(await readdir(root)).toEqual([]);
  });
});
