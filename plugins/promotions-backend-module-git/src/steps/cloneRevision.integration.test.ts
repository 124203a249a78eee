import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { freight } from '@promotions/testkit/fixtures';
import { BareRemote } from '@promotions/testkit/git';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  ContextOverrides,
  openOutbound,
  runStep,
  unwritten,
} from '../__testUtils__/Flow';

describe('git-clone of a commit or tag', () => {
  let remote: BareRemote;
  let old: string;
  let side: string;
  let count = 0;

  beforeAll(async () => {
    remote = await BareRemote.start();
    old = await remote.commit('Old', { version: 'old' });
    await remote.tag('v1', '-m', 'Annotated');
    side = await remote.commit('Side', { version: 'side' }, 'side');
    await remote.commit('New', { version: 'new' });
  });

  afterAll(() => remote.stop());

  async function clone(config: object, more: Partial<ContextOverrides> = {}) {
    const workDir = join(remote.dir, `work-${count++}`);
    const { url } = remote;
    const context = { workDir, ...more };
    const { output } = await runStep('git-clone', { url, ...config }, context);
    const version = await readFile(join(workDir, 'version'), 'utf8');
    return { workDir, output, version };
  }

  it.each<[string, () => object, string]>([
    ['a commit of another branch', () => ({ commit: side }), 'side'],
    ['an abbreviated hash', () => ({ commit: side.slice(0, 7) }), 'side'],
    ['a commit with a depth', () => ({ commit: side, depth: 1 }), 'side'],
    ['an annotated tag', () => ({ tag: 'v1' }), 'old'],
  ])('checks out %s', async (_, config, version) => {
    expect(await clone(config())).toMatchObject({
      version,
      output: { commit: version === 'old' ? old : side, branch: '' },
    });
  });

  it.each([
    [{ commit: 'a'.repeat(40) }, /has no commit a{40}\. Check/],
    [{ commit: 'abcdef0' }, /has no commit abcdef0, or several.*full hash/],
    [{ commit: 'main' }, /must be the hash of a commit/],
    [{ tag: 'v3' }, /has no tag "v3"/],
    [{ tag: 'v*' }, /not a valid tag name/],
    [{ tag: 'v1', branch: 'main' }, /only one of/],
    [{ create: true }, /`create` requires `branch`/],
  ])('rejects %j', async (config, message) => {
    await expect(clone(config)).rejects.toThrow(message);
  });

  it('rebuilds the same commit after the tag has moved', async () => {
    await remote.served('tag', 'moving', side);
    const { output } = await clone({ tag: 'moving' });
    await remote.served('tag', '--force', 'moving', 'main');
    expect(
      await clone({ tag: 'moving' }, { replay: true, lastOutput: output }),
    ).toMatchObject({ version: 'side', output });
  });

  it('does not cache commits that the default branch lacks', async () => {
    await rm(join(remote.dir, 'git-cache'), { recursive: true });
    await clone({ commit: side });
    const { workDir } = await clone({});
    const has = (commit: string) =>
      remote.served(`--git-dir=${workDir}/.git`, 'cat-file', '-t', commit);
    await expect(has(old)).resolves.toBe('commit');
    await expect(has(side)).rejects.toThrow('cat-file');
  });

  describe('with `fromFreight`', () => {
    const withCommits = (...commits: string[]): Freight[] => [
      freight(1, {
        id: 'f1',
        artifacts: commits.map((commit, index) => ({
          kind: 'commit',
          name: `source-${index}`,
          repository: remote.url.replace(/\.git$/, ''),
          commit,
        })),
      }),
    ];
    const cloneFor = (...commits: string[]) =>
      clone({ fromFreight: true }, { freight: withCommits(...commits) });

    it("uses the freight's commit, or else the branch", async () => {
      expect((await cloneFor(side)).version).toBe('side');
      expect((await cloneFor()).version).toBe('new');
    });

    it('rejects an ambiguous or invalid commit', async () => {
      await expect(cloneFor(side, old)).rejects.toThrow('has 2 commits of');
      await expect(cloneFor('main')).rejects.toThrow('is not a commit hash');
    });
  });

  describe('and git-push', () => {
    const push = async (commit: string, config: object, id = commit) => {
      const { workDir } = await clone({ commit });
      const context = { workDir, promotion: { id } };
      return runStep('git-push', { ...config }, context);
    };

    it('requires a target branch', async () => {
      await expect(push(old, {})).resolves.toEqual(
        unwritten('Set `targetBranch`'),
      );
    });

    it('moves the branch forward, and back only with `force`', async () => {
      const targetBranch = 'live';
      await push(old, { targetBranch });
      await push(side, { targetBranch });
      expect(await remote.served('rev-parse', 'live')).toBe(side);
      await expect(push(old, { targetBranch })).resolves.toEqual(
        unwritten('Clone that branch'),
      );
      const { output } = await push(old, { targetBranch, force: true });
      expect(await remote.served('show', 'live:version')).toBe('old');
      expect(await remote.served('rev-parse', 'live^')).toBe(side);
      for (const id of [old, 'another']) {
        await push(old, { targetBranch, force: true }, id);
        expect(await remote.served('rev-parse', 'live')).toBe(output?.commit);
      }
    });

    it('checks all files of the checkout against the environments', async () => {
      const { workDir } = await clone({ commit: side });
      await writeFile(join(workDir, 'own'), '');
      await runStep('git-commit', {}, { workDir });
      const refusal = ({ paths }: { paths?: readonly string[] }) =>
        (paths?.includes('version') ?? true) ? 'Owned.' : undefined;
      const outbound = {
        ...openOutbound(),
        repository: async (url: string) => ({ url, refusal }),
      };
      for (const targetBranch of ['new', 'main']) {
        await expect(
          runStep(
            'git-push',
            { targetBranch, force: true },
            { workDir, outbound },
          ),
        ).resolves.toEqual(unwritten('Owned.'));
      }
    });
  });
});
