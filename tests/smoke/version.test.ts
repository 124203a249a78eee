import {
  createMockDirectory,
  mockServices,
} from '@backstage/backend-test-utils';
import { startBackend } from '@promotions/testkit/backend';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { ROOT } from '../docs/lib/pages';

const BACKEND = '@promotions/backstage-plugin-promotions-backend';
const load = createRequire(__filename);
const { version } = load(`${BACKEND}/package.json`);

it('reports the version and the commit in the log and the health check', async () => {
  const commit = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: ROOT })
    .toString()
    .trim();
  const logger = mockServices.logger.mock();
  logger.child.mockReturnValue(logger);
  const backend = await startBackend({ features: [logger.factory] });

  const response = await fetch(`${backend.baseUrl}/api/promotions/health`);

  expect(await response.json()).toMatchObject({ version, commit });
  expect(response.headers.get('X-Promotions-Version')).toBe(version);
  expect(logger.info.mock.calls.map(([text]) => text)).toContain(
    `Starting Promotions ${version} (commit ${commit})`,
  );
  await backend.stop();
});

describe('a package of another version', () => {
  const app = createMockDirectory();
  const loaded: string[] = [];

  /** Loads an empty package from an app's node_modules. */
  function loadPackage(name: string, ownVersion: string) {
    app.addContent({
      [`node_modules/${name}`]: {
        'package.json': JSON.stringify({ name, version: ownVersion }),
        'dist/index.cjs.js': '',
      },
    });
    const file = fs.realpathSync(
      app.resolve('node_modules', name, 'dist/index.cjs.js'),
    );
    load(file);
    loaded.push(file);
  }

  afterEach(() => {
    for (const file of loaded.splice(0)) {
      delete load.cache[file];
      // Jest's sandbox cannot unload a file, so make its package anonymous.
      fs.writeFileSync(path.resolve(file, '../../package.json'), '{}');
    }
  });

  it('keeps the backend from starting', async () => {
    loadPackage(`${BACKEND}-module-git`, '0.1.0');

    await expect(startBackend({})).rejects.toThrow(
      `${BACKEND} ${version} does not work with ${BACKEND}-module-git 0.1.0. Install the same version`,
    );
  });

  it.each(
    fs.globSync('promotions-backend-module-*', { cwd: `${ROOT}/plugins` }),
  )(
    'is also reported by %s, because an older backend does not check',
    folder => {
      const module = load(path.join(ROOT, 'plugins', folder, 'src')).default;
      loadPackage(BACKEND, '0.1.0');

      expect(() => module.getRegistrations()).toThrow(/0\.1\.0/);
    },
  );

  it('is accepted if it belongs to another project', async () => {
    loadPackage('@acme/backstage-plugin-promotions-backend-module-x', '7.0.0');

    const backend = await startBackend({});

    expect(await backend.client.getHealth()).toMatchObject({ status: 'ok' });
    await backend.stop();
  });
});
