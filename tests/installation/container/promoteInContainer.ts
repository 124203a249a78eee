import assert from 'node:assert/strict';
import { ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { startPostgres } from '@promotions/testkit/databases';
import { BareRemote } from '@promotions/testkit/git';
import {
  CompanyNetwork,
  freePorts,
  NO_NETWORK_SETTINGS,
} from '@promotions/testkit/net';
import { until } from '../../e2e/Demo';
import { ExamplePipeline } from '../ExamplePipeline';
import { killGroup, spawnGroup } from '../processes';
import { lockDown } from './lockDown';

const TOKEN = 'a-token-of-the-container-test';

const component = (document: string) => `apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: shop
  annotations: { promotions/pipeline-ref: 'url:${document}' }
spec: { type: service, lifecycle: production, owner: guests }
`;

/** Rendering needs a clone, a scratch repository and a sandbox for Kustomize. */
const files = (repository: string) => ({
  'app/kustomization.yaml': 'resources: [pod.yaml]\n',
  'app/pod.yaml': `apiVersion: v1
kind: Pod
metadata: { name: shop }
spec: { containers: [{ name: app, image: shop }] }
`,
  'promotions.yaml': `apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:
    - name: dev
      promotion:
        strategy: render
        repository: ${repository}
        kustomize:
          path: app
          images: [{ name: shop, tag: '\${{ freight.version }}' }]
`,
});

/**
 * Starts a backend with `lockDown` and `NODE_ENV=production` on PostgreSQL, and
 * promotes to a git server that has a private CA.
 *
 * @param args - the arguments of `node` that start the backend in `cwd`
 */
export async function promoteInContainer(
  cwd: string,
  args: string[],
  env = process.env,
): Promise<void> {
  const folder = fs.mkdtempSync(
    path.join(os.tmpdir(), 'promotions-container-'),
  );
  const [writable, config, catalog, log] = [
    'writable',
    'config.yaml',
    'catalog.yaml',
    'backend.log',
  ].map(name => path.join(folder, name));
  const network = await CompanyNetwork.start();
  const remote = await BareRemote.start();
  let backend: ChildProcess | undefined;
  try {
    const { port: gitPort, pathname } = new URL(remote.url);
    const host = `127.0.0.1:${await network.serveTls('127.0.0.1', +gitPort)}`;
    const repository = `https://${host}${pathname}`;
    await remote.commit('Add the app', files(repository));
    const document = `https://${host}/raw/deploy/main/promotions.yaml`;
    const [port] = await freePorts(1);
    const baseUrl = `http://127.0.0.1:${port}`;
    const { address } = await startPostgres();
    const settings = {
      app: { baseUrl },
      backend: {
        baseUrl,
        listen: { host: '127.0.0.1', port },
        workingDirectory: writable,
        database: {
          client: 'pg',
          connection: address,
          prefix: `${randomUUID().slice(0, 8)}_`,
        },
        reading: { allow: [{ host }] },
        auth: {
          externalAccess: [
            { type: 'static', options: { token: TOKEN, subject: 'test' } },
          ],
        },
      },
      catalog: { locations: [{ type: 'file', target: catalog }] },
      promotions: {
        documents: { refreshInterval: { seconds: 2 } },
        grants: [
          {
            name: 'deployments',
            repositories: [
              { url: repository, paths: ['**'], allowLoopback: true },
            ],
          },
        ],
      },
    };
    fs.mkdirSync(writable);
    fs.writeFileSync(config, JSON.stringify(settings));
    fs.writeFileSync(catalog, component(document));
    const output = fs.openSync(log, 'a');
    const command = [process.execPath, ...args, '--config', config];
    backend = spawnGroup('unshare', lockDown(writable, command), {
      cwd,
      env: {
        ...env,
        ...NO_NETWORK_SETTINGS,
        NODE_ENV: 'production',
        NODE_EXTRA_CA_CERTS: network.ca.file,
      },
      stdio: ['ignore', output, output],
    });
    fs.closeSync(output);
    const exited = once(backend, 'exit').then(() => {
      throw new Error('The backend exited.');
    });
    await Promise.race([promote(baseUrl), exited]);
    assert.match(
      await remote.served('grep', 'image:', 'stage/dev'),
      /shop:2\.0\.0/,
    );
  } catch (error) {
    const text = backend ? fs.readFileSync(log, 'utf8') : '';
    const end = text.replace(/^.*incomingRequest.*\n/gm, '').slice(-5_000);
    throw new Error(`${error}\nEnd of the backend's log:\n${end}`, {
      cause: error,
    });
  } finally {
    await killGroup(backend);
    await Promise.all([network.stop(), remote.stop()]);
    fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

async function promote(baseUrl: string): Promise<void> {
  const { api, id } = await ExamplePipeline.open(baseUrl, TOKEN);
  const { id: freight } = await api.createFreight(id, {
    artifacts: [{ kind: 'generic', name: 'shop', version: '2.0.0' }],
  });
  const { promotion } = await api.createPromotion(id, {
    stage: 'dev',
    freight,
  });
  const { phase, message } = await until('the promotion to end', async () => {
    const details = await api.getPromotion(promotion!.id);
    return details.finishedAt !== undefined && details;
  });
  assert.equal(phase, 'Succeeded', message);
}
