import { createMockDirectory } from '@backstage/backend-test-utils';
import { NO_NETWORK_SETTINGS } from '@promotions/testkit/net';
import { execFile } from 'node:child_process';
import path from 'node:path';
import { rootCertificates } from 'node:tls';
import { promisify } from 'node:util';
import { lockDown } from './lockDown';
import { promoteInContainer } from './promoteInContainer';

const root = path.resolve(__dirname, '../../..');
const TYPESCRIPT = ['--require', '@promotions/testkit/register'];
const directory = createMockDirectory();

describe('without root, system certificates and a writable root file system', () => {
  it('promotes to a repository that has a private CA', async () => {
    const args = [...TYPESCRIPT, path.join(__dirname, 'backend.ts')];
    await expect(promoteInContainer(root, args)).resolves.toBeUndefined();
  }, 360_000);

  it('gives git the public CAs of Node.js', async () => {
    const script = `
      const { networkEnvironment } = require('./plugins/promotions-backend-module-git/src/git/network');
      fs.readFileSync(networkEnvironment('https://git.corp.test').GIT_SSL_CAINFO, 'utf8')`;
    const { stdout } = await promisify(execFile)(
      'unshare',
      lockDown(directory.path, [process.execPath, ...TYPESCRIPT, '-p', script]),
      {
        cwd: root,
        env: {
          ...process.env,
          ...NO_NETWORK_SETTINGS,
          SSL_CERT_DIR: undefined,
          GIT_SSL_CAPATH: undefined,
          TMPDIR: directory.path,
        },
      },
    );
    expect(stdout).toContain(rootCertificates[0].trim());
  });
});
