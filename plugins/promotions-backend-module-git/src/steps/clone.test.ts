import { safePath } from '@promotions/backstage-plugin-promotions-node';
import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Remote } from '@promotions/testkit/git';
import { committer, openOutbound, runStep } from '../__testUtils__/Flow';
import { createGitCloneRunner } from './clone';

const VALUES = 'image: none\nreplicas: 1\n';

describe('git-clone', () => {
  let remote: Remote;

  beforeEach(async () => {
    remote = await Remote.start({}, { 'dev/values.yaml': VALUES });
  });

  afterEach(() => remote.stop());

  async function clone(workDir = remote.workDir(), config = {}) {
    return runStep('git-clone', { url: remote.url, ...config }, { workDir });
  }

  it('checks out the branch and outputs its commit', async () => {
    const result = await clone();
    expect(result.output).toEqual({
      commit: await remote.git('rev-parse', 'HEAD'),
      branch: 'main',
      path: '.',
    });
    await expect(
      readFile(join(remote.workDir(), 'dev/values.yaml'), 'utf8'),
    ).resolves.toBe(VALUES);
  });

  it('fetches only the requested depth', async () => {
    await remote.commit('Second', { a: '1' });
    await clone(remote.workDir(), { branch: 'main', depth: 1, path: 'repo' });
    await expect(
      readFile(join(remote.workDir(), 'repo/.git/shallow'), 'utf8'),
    ).resolves.toContain(await remote.git('rev-parse', 'HEAD'));
  });

  it('starts over after an interrupted attempt', async () => {
    await clone();
    await writeFile(join(remote.workDir(), '.git/index.lock'), '');
    await writeFile(join(remote.workDir(), 'rest'), '');
    await clone();
    await expect(
      readFile(join(remote.workDir(), 'rest'), 'utf8'),
    ).rejects.toThrow('ENOENT');
  });

  it('does not overwrite the files of another step', async () => {
    await clone();
    await expect(
      runStep(
        'git-clone',
        { url: remote.url },
        { workDir: remote.workDir(), idempotencyKey: 'other' },
      ),
    ).rejects.toThrow('Directory "." is not empty');
  });

  it("names the render strategy's key for a missing source branch", async () => {
    await expect(
      runStep(
        'git-clone',
        { url: remote.url, branch: 'next' },
        { workDir: remote.workDir(), alias: 'clone-source' },
      ),
    ).rejects.toThrow('Set `source.branch: main`');
  });

  it('reports a missing branch or repository', async () => {
    await expect(clone(undefined, { branch: 'next' })).rejects.toMatchObject({
      message: expect.stringContaining(
        'has no branch "next". Its default branch is "main". Set `branch: main`, or create the branch.',
      ),
      terminal: true,
    });
    const url = remote.url.replace('deploy', 'nothing');
    await expect(clone(undefined, { url })).rejects.toMatchObject({
      message: expect.stringContaining('does not exist'),
      terminal: true,
    });
  });

  it('fails if the repository exceeds the size limit', async () => {
    const runner = createGitCloneRunner(
      { maxRepositoryBytes: 1_000 },
      { committerFor: committer },
    );
    await expect(
      runner.run(
        createMockStepContext({
          config: runner.schema.config.parse({ url: remote.url }),
          workDir: remote.workDir(),
          outbound: openOutbound(),
        }),
      ),
    ).rejects.toMatchObject({
      message: expect.stringContaining('exceeds the size limit of 1000 bytes'),
      terminal: true,
    });
  });

  it('preserves symlinks, and no step follows them', async () => {
    await symlink('/etc/hostname', join(remote.cloneDir, 'link'));
    await symlink('/tmp', join(remote.cloneDir, 'folder'));
    await remote.commit('Link', {});
    await clone();
    await expect(safePath(remote.workDir(), 'link')).rejects.toThrow(
      "'link' is a symbolic link",
    );
    await expect(
      runStep(
        'git-clone',
        { url: remote.url, path: 'folder/repo' },
        { workDir: remote.workDir() },
      ),
    ).rejects.toThrow("'folder' is a symbolic link");
    await expect(
      runStep('git-commit', { message: 'x' }, { workDir: remote.workDir() }),
    ).resolves.toMatchObject({ output: { changed: false } });
  });
});
