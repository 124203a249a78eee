import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { hasHistory } from './history.mjs';
import { cacheDir, dataDir, fromRoot } from './root.mjs';

const typescript = file => [
  '--enable-source-maps',
  '--require',
  '@promotions/testkit/register',
  fromRoot(file),
];

/** A process that loads the backend's configuration. */
const withConfig = file => ({
  cwd: fromRoot('packages/backend'),
  args: [
    // Caused by the proxy of Backstage's Kubernetes plugin.
    '--disable-warning=DEP0060',
    ...typescript(file),
    '--config',
    fromRoot('app-config.yaml'),
    '--config',
    fromRoot('demo/app-config.demo.yaml'),
  ],
});

/**
 * Describes the demo for the given variables. Its `processes` start in
 * parallel, after `history` has run. Each has:
 * - `name`: prefix for its output
 * - `args`: arguments for node
 * - `cwd`
 * - `ports`: the ports it listens on, with the variable that overrides each
 * - `env`: added to `environment`, which all processes share
 * - `ready()`: readiness probe, polled until it resolves to true
 */
export function describeDemo(env) {
  const port = Number(env.PROMOTIONS_PORT ?? 7007);
  const gitPort = Number(env.PROMOTIONS_DEMO_GIT_PORT ?? 7008);
  const clusterPort = Number(env.PROMOTIONS_DEMO_CLUSTER_PORT ?? 7009);
  const host = env.PROMOTIONS_HOST ?? '127.0.0.1';
  const url = `http://localhost:${port}`;
  const gitUrl = `http://localhost:${gitPort}`;
  const clusterUrl = `http://localhost:${clusterPort}`;

  const backend = withConfig('packages/backend/src/index.ts');
  const processes = [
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
      cwd: backend.cwd,
      args: backend.args,
      // A getter, because the data is deleted or simulated after this is described.
      get env() {
        return {
          APP_CONFIG_demo_simulatedHistory: String(
            hasHistory(env.PROMOTIONS_DATA),
          ),
        };
      },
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
  const environment = {
    NODE_ENV: 'development',
    NODE_COMPILE_CACHE: join(cacheDir, 'compiled'),
    PROMOTIONS_DATA: env.PROMOTIONS_DATA,
    PROMOTIONS_HOST: host,
    PROMOTIONS_PORT: String(port),
    PROMOTIONS_DEMO_GIT_PORT: String(gitPort),
    PROMOTIONS_DEMO_CLUSTER_PORT: String(clusterPort),
    // Generated per run.
    PROMOTIONS_DEMO_SENDER_SECRET:
      env.PROMOTIONS_DEMO_SENDER_SECRET ?? randomBytes(32).toString('hex'),
  };
  const history = withConfig('demo/src/history/main.ts');
  // It starts git often, and forking takes longer the more memory is in use.
  history.args.unshift('--max-old-space-size=384');
  // Skipping time makes libraries warn about their timers and caches.
  history.args.unshift('--no-warnings');
  return { url, processes, environment, history };
}

/** The demo that `npm start` runs. */
export const { url, processes, environment, history } = describeDemo({
  ...process.env,
  PROMOTIONS_DATA: dataDir,
});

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
