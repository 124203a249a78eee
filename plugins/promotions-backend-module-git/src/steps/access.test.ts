import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { execFile } from 'node:child_process';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { BareRemote } from '@promotions/testkit/git';
import { setEnvironment } from '@promotions/testkit/net';
import {
  openOutbound,
  runStep,
  setValue,
  unwritten,
} from '../__testUtils__/Flow';

const run = promisify(execFile);
const credentials = { username: 'bot', password: 'p/ss word' };

describe('access of the git steps', () => {
  let remote: BareRemote;
  let workDir: string;

  beforeEach(async () => {
    remote = await BareRemote.start(
      { credentials },
      { 'values.yaml': 'a: 1\n' },
    );
    workDir = remote.workDir();
  });

  afterEach(() => remote.stop());

  const granted = () => ({ workDir, outbound: openOutbound(credentials) });

  async function clone() {
    await runStep('git-clone', { url: remote.url }, granted());
    await setValue(workDir, 'values.yaml', 'a', '2');
    await runStep('git-commit', { message: 'Two' }, granted());
  }

  it('is checked against the grants by every step that connects', async () => {
    const requested: string[] = [];
    const outbound = {
      ...openOutbound(),
      repository: async (url: string) => {
        requested.push(url);
        throw new TerminalError('No grant covers this.');
      },
    };
    await expect(
      runStep('git-clone', { url: remote.url }, { workDir, outbound }),
    ).rejects.toThrow('No grant covers this.');
    await clone();
    await expect(
      runStep('git-push', {}, { workDir, outbound }),
    ).resolves.toEqual(unwritten('No grant covers this.'));
    expect(requested).toEqual([remote.url, remote.url]);
  });

  it("uses the grant's credentials without storing them", async () => {
    await clone();
    const result = await runStep('git-push', {}, granted());
    expect(JSON.stringify(result)).not.toContain(credentials.password);
    expect(await remote.subjects()).toEqual(['Two', 'Begin']);
    const files = await readdir(join(workDir, '.git'), {
      recursive: true,
      withFileTypes: true,
    });
    for (const file of files.filter(entry => entry.isFile())) {
      const content = await readFile(
        join(file.parentPath, file.name),
        'latin1',
      );
      expect(content).not.toContain(credentials.password);
      expect(content).not.toContain('Authorization');
    }
  });

  it('is pinned to the validated IP addresses', async () => {
    const url = remote.url.replace('localhost', 'git.example.invalid');
    const pinned = (...addresses: string[]) => ({
      workDir,
      outbound: {
        ...openOutbound(),
        repository: async () => ({ url, credentials, addresses }),
      },
    });
    // The host name does not resolve, so git can only succeed with the address.
    const cloned = await runStep('git-clone', { url }, pinned('127.0.0.1'));
    const pushed = await runStep('git-push', {}, pinned('127.0.0.1', '::1'));
    expect([cloned.status, pushed.status]).toEqual(['Succeeded', 'Succeeded']);
  });

  it('suggests installing the App if there is no token for GitHub', async () => {
    const url = remote.url.replace('localhost', 'github.example.invalid');
    const repository = async () => ({ url, addresses: ['127.0.0.1'] });
    const outbound = { ...openOutbound(), repository };
    await expect(
      runStep('git-clone', { url }, { workDir, outbound }),
    ).rejects.toMatchObject({
      message: expect.stringContaining('install the GitHub App'),
      terminal: true,
    });
  });

  it('fails with missing or wrong credentials', async () => {
    const wrong = { username: 'bot', password: 'wrong' };
    const repository = async (url: string) => ({
      url,
      credentials: wrong,
      integrationKey: 'integrations.gitea',
    });
    for (const [outbound, message] of [
      [openOutbound(), 'requires credentials, and there are none'],
      [openOutbound(wrong), "rejected the grant's credentials"],
      [{ ...openOutbound(), repository }, 'in `integrations.gitea`'],
    ] as const) {
      const refused = runStep(
        'git-clone',
        { url: remote.url },
        { workDir, outbound },
      );
      await expect(refused).rejects.toMatchObject({
        message: expect.stringContaining(message),
        terminal: true,
      });
      await expect(refused).rejects.not.toThrow('wrong');
    }
  });

  it('reports that a push with rejected credentials wrote nothing', async () => {
    await clone();
    expect(await runStep('git-push', {}, { workDir })).toMatchObject({
      status: 'Errored',
      message: expect.stringContaining('requires credentials'),
      left: [],
    });
  });

  it.each([
    { url: 'file:///etc' },
    { branch: '--upload-pack=true' },
    { path: '../other' },
  ])('rejects %j', async config => {
    const refused = runStep(
      'git-clone',
      { url: remote.url, ...config },
      granted(),
    );
    await expect(refused).rejects.toMatchObject({ terminal: true });
    await clone();
    await expect(
      runStep('git-push', { targetBranch: '-f' }, granted()),
    ).resolves.toEqual(unwritten('is not a valid branch name'));
  });

  it('ignores hooks and configuration written into the clone', async () => {
    await clone();
    const proof = join(remote.dir, 'proof');
    const command = `touch ${proof}`;
    const dir = join(workDir, '.git');
    for (const hook of ['pre-push', 'post-commit', 'post-checkout']) {
      await writeFile(join(dir, 'hooks', hook), `#!/bin/sh\n${command}\n`, {
        mode: 0o755,
      });
    }
    await run('git', ['config', 'core.fsmonitor', command], { cwd: workDir });
    await run('git', ['config', 'credential.helper', `!${command}`], {
      cwd: workDir,
    });
    await run('git', ['config', 'filter.evil.clean', command], {
      cwd: workDir,
    });
    await writeFile(join(workDir, '.gitattributes'), '* filter=evil\n');
    await setValue(workDir, 'values.yaml', 'a', '3');
    await runStep(
      'git-commit',
      { message: 'Three' },
      { ...granted(), idempotencyKey: 'three' },
    );
    await runStep('git-push', {}, granted());
    expect(await remote.subjects()).toEqual(['Three', 'Two', 'Begin']);
    await expect(readFile(proof)).rejects.toThrow('ENOENT');
  });

  it('ignores an enclosing repository', async () => {
    await run('git', ['init', '--quiet'], { cwd: remote.dir });
    await run(
      'git',
      ['config', 'url.http://localhost:1/.insteadOf', remote.server.baseUrl],
      { cwd: remote.dir },
    );
    await clone();
    await runStep('git-push', {}, granted());
    expect(await remote.subjects()).toEqual(['Two', 'Begin']);
  });

  it("ignores the host's git configuration", async () => {
    const home = join(remote.dir, 'home');
    await rm(home, { recursive: true, force: true });
    const restore = setEnvironment({
      GIT_CONFIG_COUNT: '1',
      GIT_CONFIG_KEY_0: 'url.http://localhost:1/.insteadOf',
      GIT_CONFIG_VALUE_0: remote.server.baseUrl,
      GIT_DIR: '/nonexistent',
      GIT_TRACE: join(remote.dir, 'trace'),
    });
    try {
      await clone();
      await runStep('git-push', {}, granted());
      await expect(readFile(join(remote.dir, 'trace'))).rejects.toThrow();
    } finally {
      restore();
    }
  });
});
