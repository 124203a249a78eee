import { BareRemote } from '@promotions/testkit/git';
import { mkdir, readdir, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  ContextOverrides,
  pushWithRestarts,
  runStep,
} from '../__testUtils__/Flow';

describe('a rendered stage branch', () => {
  let remote: BareRemote;
  let count = 0;

  beforeAll(async () => {
    remote = await BareRemote.start();
  });

  afterAll(() => remote.stop());

  /** A promotion that replaces the files of a branch with the named ones. */
  async function prepare(
    branch: string,
    files: string[],
    more: Partial<ContextOverrides> = {},
  ) {
    const id = `p${count++}`;
    const createdAt = new Date(Date.UTC(2026, 0, count)).toISOString();
    const workDir = join(remote.dir, id);
    const context = { workDir, promotion: { id, createdAt }, ...more };
    const build = async (parts: ContextOverrides) => {
      const config = { url: remote.url, branch, create: true };
      const { output } = await runStep('git-clone', config, parts);
      await runStep('git-clear', {}, parts);
      for (const file of files) {
        await writeFile(join(workDir, file), file);
      }
      await runStep('git-commit', {}, parts);
      return output;
    };
    const cloned = await build(context);
    return {
      workDir,
      context,
      push: (config = {}) => pushWithRestarts(config, context, build),
      async rebuild() {
        await rm(workDir, { recursive: true });
        await build({ ...context, replay: true, lastOutput: cloned });
      },
    };
  }

  const filesOf = async (branch: string) =>
    (await remote.served('ls-tree', '--name-only', branch)).split('\n');
  const commitsOf = async (branch: string) =>
    Number(await remote.served('rev-list', '--count', branch));

  it('starts as an orphan that only the push creates, and gets no empty commits', async () => {
    const { push } = await prepare('stage/new', ['a']);
    expect(await remote.served('branch', '--list', 'stage/new')).toBe('');
    expect((await push()).output).toMatchObject({ pushed: true });
    expect(await filesOf('stage/new')).toEqual(['a']);
    expect(await remote.served('log', '--format=%s', 'stage/new')).toMatch(
      /^Promote \S+ .*to \S+\nCreate branch stage\/new$/,
    );

    expect(await (await prepare('stage/new', ['a'])).push()).toMatchObject({
      status: 'Succeeded',
      left: [{ branch: 'stage/new', unchanged: true }],
    });
    expect(await commitsOf('stage/new')).toBe(2);
  });

  it('has one rendering after a race to create it', async () => {
    const first = await prepare('race', ['a']);
    const second = await prepare('race', ['b']);
    await Promise.all([first.push(), second.push()]);
    expect([['a'], ['b']]).toContainEqual(await filesOf('race'));
    expect(await commitsOf('race')).toBe(3);
  });

  it('is rendered again after a concurrent change to another file', async () => {
    await remote.served('branch', 'moved', 'main');
    const { push } = await prepare('moved', ['b']);
    await remote.commit('Concurrent', { c: 'c' }, 'moved');
    await push();
    expect(await filesOf('moved')).toEqual(['b']);
  });

  it('is replaced, not merged, by a cleared clone of another branch', async () => {
    await remote.commit('Other', { other: 'other' }, 'target');
    const declaredPushes = () => [
      {
        repository: remote.url,
        branch: 'target',
        isProposal: false,
        fields: [],
      },
    ];
    const { push } = await prepare('main', ['a'], { declaredPushes });
    await push({ targetBranch: 'target' });
    expect(await filesOf('target')).toEqual(['a']);
  });

  it('is pushed once, despite crashes before and after the push', async () => {
    const { push, rebuild } = await prepare('crash', ['a']);
    await rebuild();
    const { output } = await push();
    await rebuild();
    expect((await push()).output).toMatchObject({
      commit: output?.commit,
      pushed: true,
    });
    expect(await commitsOf('crash')).toBe(2);
  });

  it('is cleared repeatably, without following links or leaving the clone', async () => {
    const { workDir, context } = await prepare('links', ['.hidden', 'OWNERS']);
    const outside = join(remote.dir, 'outside');
    await mkdir(join(outside, 'a'), { recursive: true });
    await symlink(outside, join(workDir, 'link'));
    await runStep('git-clear', { keep: ['OWNERS'] }, context);
    await runStep('git-clear', { keep: ['OWNERS'] }, context);
    expect(await readdir(workDir)).toEqual(['.git', 'OWNERS']);
    expect(await readdir(outside)).toContain('a');
    await expect(
      runStep('git-clear', { path: 'folder' }, context),
    ).rejects.toThrow('No clone found at "folder"');
    await expect(runStep('git-clear', { path: '..' }, context)).rejects.toThrow(
      'must stay inside',
    );
  });
});
