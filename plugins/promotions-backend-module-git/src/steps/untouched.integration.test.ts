import {
  appendFile,
  chmod,
  mkdir,
  rm,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { join } from 'node:path';
import { mockServices } from '@backstage/backend-test-utils';
import { Remote } from '@promotions/testkit/git';
import { runStep, setValue } from '../__testUtils__/Flow';

const ATTRIBUTES = `* text=auto
*.txt text
*.yaml text
*.ps1 text eol=crlf
*.id ident
*.utf16 text working-tree-encoding=UTF-16LE
*.bin filter=lfs -text
*.secret filter=git-crypt
`;
const POINTER = `version https://git-lfs.github.com/spec/v1
oid sha256:${'0'.repeat(64)}
size 12345
`;

describe('git-commit with special files', () => {
  let remote: Remote;
  let workDir: string;

  beforeEach(async () => {
    remote = await Remote.start();
    workDir = remote.workDir();
    // Stores files without conversion, like a differently configured git
    // client.
    await mkdir(join(remote.cloneDir, '.git/info'), { recursive: true });
    await writeFile(
      join(remote.cloneDir, '.git/info/attributes'),
      '* -text -ident -filter !working-tree-encoding\n',
    );
  });

  afterEach(() => remote.stop());

  const clone = () => runStep('git-clone', { url: remote.url }, { workDir });
  const commit = (parts = {}) =>
    runStep('git-commit', { message: 'Change' }, { workDir, ...parts });

  it('preserves unchanged files, whatever .gitattributes says', async () => {
    const script = join(remote.cloneDir, 'run.sh');
    await writeFile(script, '#!/bin/sh\r\n');
    await chmod(script, 0o755);
    await symlink('notes.txt', join(remote.cloneDir, 'link'));
    await remote.commit('As people save it', {
      '.gitattributes': ATTRIBUTES,
      'notes.txt': 'one\r\ntwo\r\n',
      'mixed.txt': 'one\r\ntwo\n',
      'values.yaml': 'image: none\r\nreplicas: 1\r\n',
      'login.ps1': 'one\r\n',
      'version.id': '$Id: of another time $\n',
      'text.utf16': 'text\n',
      'photo.bin': POINTER,
      'key.secret': '\0GITCRYPT\0?',
    });
    await clone();
    expect((await commit()).output).toMatchObject({ changed: false });

    await setValue(workDir, 'values.yaml', 'image', '1.0');
    await commit();
    await runStep('git-push', {}, { workDir });
    expect(await remote.served('diff', '--numstat', 'main~1', 'main')).toBe(
      '1\t1\tvalues.yaml',
    );
    expect(await remote.file('values.yaml')).toBe('image: 1.0\r\nreplicas: 1');
  });

  it('rejects a file that would need encryption', async () => {
    await remote.commit('Begin to encrypt', { '.gitattributes': ATTRIBUTES });
    await clone();
    await writeFile(join(workDir, 'new.secret'), 'plain');
    await expect(commit()).rejects.toMatchObject({
      message: expect.stringContaining('"new.secret" would not be encrypted'),
      terminal: true,
    });
  });

  it('warns about files excluded by .gitignore', async () => {
    await remote.commit('Ignore', { '.gitignore': '*.log\n' });
    await clone();
    await writeFile(join(workDir, 'a.log'), '');
    const logger = mockServices.logger.mock();
    expect((await commit({ logger })).output).toMatchObject({ changed: false });
    expect(logger.warn).toHaveBeenCalledWith(
      'Not committed, excluded by .gitignore: "a.log".',
    );
  });

  it('rejects changes in a submodule', async () => {
    const hash = await remote.git('rev-parse', 'HEAD');
    await writeFile(
      join(remote.cloneDir, '.gitmodules'),
      `[submodule "charts"]\n\tpath = charts\n\turl = ${remote.url}\n`,
    );
    await remote.git('add', '.gitmodules');
    await remote.git(
      'update-index',
      '--add',
      '--cacheinfo',
      `160000,${hash},charts`,
    );
    await remote.git('commit', '--quiet', '-m', 'Submodule');
    const bare = remote.server.repositories.directory('deploy');
    await remote.git('push', bare, 'HEAD:main', `${hash}:refs/heads/charts`);
    await clone();
    await writeFile(join(workDir, 'charts/values.yaml'), 'lost');
    await expect(commit()).rejects.toMatchObject({
      message: expect.stringContaining('"charts" is a submodule'),
      terminal: true,
    });

    // A submodule can be cloned into its directory.
    await rm(join(workDir, 'charts/values.yaml'));
    await runStep(
      'git-clone',
      { url: remote.url, branch: 'charts', path: 'charts' },
      { workDir, idempotencyKey: 'charts' },
    );
    expect((await commit()).output).toMatchObject({ changed: false });
  });
});

it('supports a SHA-256 repository', async () => {
  const remote = await Remote.start();
  try {
    const bare = remote.server.repositories.directory('deploy');
    for (const directory of [bare, join(remote.cloneDir, '.git')]) {
      await rm(directory, { recursive: true });
    }
    const init = ['init', '--quiet', '--object-format=sha256'];
    await remote.git(...init, '--initial-branch=main', '--bare', bare);
    await remote.git(...init, '--initial-branch=main');
    await appendFile(join(bare, 'config'), '[http]\n\treceivepack = true\n');
    const base = await remote.commit('Begin', { 'values.yaml': 'image: none' });
    expect(base).toHaveLength(64);

    const parts = { workDir: remote.workDir() };
    const cloned = await runStep('git-clone', { url: remote.url }, parts);
    expect(cloned.output).toMatchObject({ commit: base });
    await setValue(parts.workDir, 'values.yaml', 'image', '1.0');
    await runStep('git-commit', { message: 'Change' }, parts);
    await runStep('git-push', {}, parts);
    await runStep('git-tag', { tag: 'v1', message: 'One' }, parts);
    expect(await remote.subjects('v1')).toEqual(['Change', 'Begin']);
  } finally {
    await remote.stop();
  }
});
