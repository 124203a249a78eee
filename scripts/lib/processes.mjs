import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { cacheDir, dataDir, fromRoot } from './root.mjs';

const port = Number(process.env.PROMOTIONS_PORT ?? 7007);
const gitPort = Number(process.env.PROMOTIONS_DEMO_GIT_PORT ?? 7008);
const clusterPort = Number(process.env.PROMOTIONS_DEMO_CLUSTER_PORT ?? 7009);
const host = process.env.PROMOTIONS_HOST ?? '127.0.0.1';

export const url = `http://localhost:${port}`;
const gitUrl = `http://localhost:${gitPort}`;
const clusterUrl = `http://localhost:${clusterPort}`;

const typescript = file => [
  '--enable-source-maps',
  '--require',
  '@promotions/testkit/register',
  file,
];

/**
 * The demo's processes, which start in parallel. Each has:
 * - `name`: prefix for its output
 * - `args`: arguments for node
 * - `cwd`
 * - `ports`: the ports it listens on, with the variable that overrides each
 * - `env`: added to the shared environment
 * - `ready()`: readiness probe, polled until it resolves to true
 */
export const processes = [
  {
    name: 'demo',
    args: typescript('demo/src/main.ts'),
    ports: [
      { variable: 'PROMOTIONS_DEMO_GIT_PORT', host, port: gitPort },
      { variable: 'PROMOTIONS_DEMO_CLUSTER_PORT', host, port: clusterPort },
    ],
    ready: async () => (await responds(gitUrl)) && responds(clusterUrl),
  },
  {
    name: 'backend',
    cwd: fromRoot('packages/backend'),
    args: [
      ...typescript('src/index.ts'),
      ...['--config', fromRoot('app-config.yaml')],
      ...['--config', fromRoot('demo/app-config.demo.yaml')],
    ],
    ports: [{ variable: 'PROMOTIONS_PORT', host, port }],
    ready: async () =>
      (await responds(url)) &&
      // Sign-in is the last thing to become ready, because it needs the
      // catalog.
      responds(`${url}/api/auth/demo/refresh`, {
        headers: { 'X-Demo-User': 'user:default/guest' },
      }),
  },
];

/** The environment that all processes share. */
export const environment = {
  NODE_ENV: 'development',
  NODE_COMPILE_CACHE: join(cacheDir, 'compiled'),
  PROMOTIONS_DATA: dataDir,
  PROMOTIONS_HOST: host,
  PROMOTIONS_PORT: String(port),
  PROMOTIONS_DEMO_GIT_PORT: String(gitPort),
  PROMOTIONS_DEMO_CLUSTER_PORT: String(clusterPort),
  // Generated per run.
  PROMOTIONS_DEMO_SENDER_SECRET:
    process.env.PROMOTIONS_DEMO_SENDER_SECRET ??
    randomBytes(32).toString('hex'),
};

async function responds(address, init) {
  try {
    const response = await fetch(address, {
      ...init,
      signal: AbortSignal.timeout(5_000),
    });
    await response.arrayBuffer();
    return response.ok;
  } catch {
    return false;
  }
}
