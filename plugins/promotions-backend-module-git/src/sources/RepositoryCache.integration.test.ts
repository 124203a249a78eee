import { BareRemote } from '@promotions/testkit/git';
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { openOutbound } from '../__testUtils__/Flow';
import { hasCommit } from '../git/history';
import { DEFAULT_GIT_LIMITS } from '../git/limits';
import { fetchRefs, resolveAccess } from '../git/remote';
import { Detail, RepositoryCache } from './RepositoryCache';

describe('a cached repository with more than 50 packs', () => {
  const { signal } = new AbortController();
  let remote: BareRemote;

  beforeEach(async () => {
    remote = await BareRemote.start({}, { file: '' });
  });

  afterEach(() => remote.stop());

  async function fetchOneByOne(detail: Detail | 'files') {
    const access = await resolveAccess(openOutbound(), remote.url);
    const root = join(remote.dir, 'cache');
    const cache = new RepositoryCache(root, DEFAULT_GIT_LIMITS);
    const commits: string[] = [];
    let folder = '';
    for (let n = 0; n < 51; n++) {
      const commit = await remote.commit('Change', { file: `${n}` });
      commits.push(commit);
      const directory = await (detail === 'files'
        ? cache.open(access, { detail, signal }, async call => {
            // No ref leads to a commit that is fetched by its hash.
            const refs = { specs: [commit], options: ['--depth=1'] };
            await fetchRefs(access, refs, call);
            return call.cwd;
          })
        : cache.fetch(
            access,
            { ref: 'refs/heads/main', detail, signal },
            async cwd => cwd,
          ));
      folder = join(directory, 'objects/pack');
    }
    return {
      folder,
      packs: async () =>
        (await readdir(folder)).filter(name => name.endsWith('.pack')),
      hasFirstCommit: (caller = signal) =>
        cache.open(access, { detail, signal: caller }, call =>
          hasCommit(commits[0], call),
        ),
    };
  }

  it.each(['files', 'trees', 'commits'] as const)(
    'merges the packs of %s, and keeps its history',
    async detail => {
      const { packs, hasFirstCommit } = await fetchOneByOne(detail);
      expect(await packs()).toHaveLength(51);

      expect(await hasFirstCommit()).toBe(true);
      expect(await packs()).toHaveLength(1);
    },
  );

  it('keeps its history if the caller aborts during the merge', async () => {
    const { hasFirstCommit } = await fetchOneByOne('files');
    const caller = new AbortController();
    setImmediate(() => caller.abort());
    await expect(hasFirstCommit(caller.signal)).rejects.toThrow(/abort/i);

    expect(await hasFirstCommit()).toBe(true);
  });

  it('is recreated if they cannot be merged', async () => {
    const { folder, packs, hasFirstCommit } = await fetchOneByOne('files');
    await writeFile(join(folder, '../../shallow'), 'corrupt');

    expect(await hasFirstCommit()).toBe(false);
    expect(await packs()).toEqual([]);
  });
});
