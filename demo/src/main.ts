/*
 * Runs the demo services next to Backstage: git server, registry, simulated
 * cluster and periodic releases. Stops on SIGTERM and SIGINT.
 */
import { GitServer, Repositories } from '@promotions/testkit/git';
import { SimulatedGithub } from '@promotions/testkit/github';
import { forward, sendText } from '@promotions/testkit/http';
import { startRegistry } from '@promotions/testkit/registry';
import { join } from 'node:path';
import { SimulatedCluster } from './cluster/SimulatedCluster';
import { components, findComponent } from './components';
import { releaseFleet } from './releases/fleet';
import { pushNewestImage } from './releases/image';
import { release } from './releases/release';
import { Releases } from './releases/Releases';
import { seed } from './seed/seed';
import { addresses, readSettings } from './shared/settings';

async function main(): Promise<void> {
  const settings = readSettings(process.env);
  const { git, cluster, backend } = addresses(settings);
  const { host, gitPort, clusterPort, dataDir, senderSecret } = settings;
  if (!senderSecret) {
    throw new Error(
      'PROMOTIONS_DEMO_SENDER_SECRET is not set. Start the demo with `npm start`, or set it to the same value for the demo and the backend.',
    );
  }
  const root = join(dataDir, 'git');
  const repositories = new Repositories(root);
  await seed(repositories, { git: gitPort, cluster: clusterPort });

  // Not awaited, because only one component needs the registry.
  const registry = startRegistry(join(dataDir, 'registry'));
  registry.catch(error =>
    log(`receipts will get no releases: ${error.message}`),
  );
  const github = new SimulatedGithub({
    repositories,
    webUrl: git,
    persist: true,
  });
  const gitServer = new GitServer({
    root,
    host,
    port: gitPort,
    pushLog: join(dataDir, 'pushes.jsonl'),
    administer: handleAdminAction,
    forge: (req, res) => github.serve(req, res),
    registry: (req, res) =>
      registry.then(
        ({ url }) => forward(req, res, url),
        error => sendText(res, 503, `${error.message}\n`),
      ),
  });
  await gitServer.start();
  for (const { name } of components.filter(({ image }) => image)) {
    registry
      .then(
        () => pushNewestImage(git, gitServer.repositories, name),
        () => {},
      )
      .catch(error => log(`release failed: ${error.message}`));
  }
  const simulatedCluster = new SimulatedCluster({
    stateFile: join(dataDir, 'cluster.json'),
    gitUrl: git,
    backendUrl: backend,
    secret: senderSecret,
    host,
    port: clusterPort,
  });
  await simulatedCluster.start();
  const releases = new Releases({
    gitUrl: git,
    every: settings.releaseEvery,
    onRelease: ({ component, version }) =>
      log(`${component} ${version} was pushed`),
    onError: error => log(`release failed: ${error.message}`),
  });
  releases.start();
  if (settings.releaseEvery > 0) {
    releaseFleet(backend).catch(error =>
      log(`release failed: ${error.message}`),
    );
  }
  log(`git repositories at ${git}, simulated cluster at ${cluster}`);

  const stop = async () => {
    releases.stop();
    await simulatedCluster.stop();
    await gitServer.stop();
    await registry.then(
      running => running.stop(),
      () => {},
    );
    process.exit(0);
  };
  process.once('SIGTERM', stop);
  process.once('SIGINT', stop);
}

/** Handles release requests that are sent to the git server. */
async function handleAdminAction(
  action: string,
  { component }: Record<string, unknown>,
): Promise<string> {
  if (action !== 'release') {
    throw new Error(`Unknown action "${action}".`);
  }
  const { git } = addresses(readSettings(process.env));
  const { version, commit } = await release(git, findComponent(component));
  return `${component} ${version} was pushed (${commit.slice(0, 8)}).`;
}

function log(text: string): void {
  process.stdout.write(`${text}\n`);
}

main().catch(error => {
  process.stderr.write(`${error.message}\n`);
  process.exit(1);
});
