import { GitServer, Repositories } from '@promotions/testkit/git';
import { SimulatedGithub } from '@promotions/testkit/github';
import { join } from 'node:path';
import {
  SimulatedCluster,
  SimulatedClusterOptions,
} from './cluster/SimulatedCluster';
import { components, findComponent } from './components';
import { pushNewestImage } from './releases/image';
import { release } from './releases/release';
import { seed } from './seed/seed';
import { addresses, DemoSettings } from './shared/settings';
import { SimulatedRegistry } from './SimulatedRegistry';

export type DemoServices = Awaited<ReturnType<typeof startServices>>;

/** Starts the git server, the simulated registry and the simulated cluster. */
export async function startServices(
  settings: DemoSettings,
  clusterOptions: Partial<SimulatedClusterOptions> = {},
) {
  const { git, backend } = addresses(settings);
  const { host, gitPort, clusterPort, dataDir, senderSecret } = settings;
  if (!senderSecret) {
    throw new Error(
      'PROMOTIONS_DEMO_SENDER_SECRET is not set. Start the demo with `npm start`, or set it to the same value for the demo and the backend.',
    );
  }
  const root = join(dataDir, 'git');
  const repositories = new Repositories(root);
  await seed(repositories, { git: gitPort, cluster: clusterPort });

  const github = new SimulatedGithub({
    repositories,
    webUrl: git,
    persist: true,
  });
  const registry = new SimulatedRegistry(join(dataDir, 'registry.json'));
  const gitServer = new GitServer({
    root,
    host,
    port: gitPort,
    pushLog: join(dataDir, 'pushes.jsonl'),
    administer: (action, fields) => handleAdminAction(git, action, fields),
    forge: (req, res) => github.serve(req, res),
    registry: (req, res) => registry.serve(req, res),
  });
  await gitServer.start();
  for (const { name } of components.filter(({ isRecipe }) => isRecipe)) {
    await pushNewestImage(git, repositories, name);
  }
  const cluster = new SimulatedCluster({
    stateFile: join(dataDir, 'cluster.json'),
    repositories,
    gitUrl: git,
    backendUrl: backend,
    secret: senderSecret,
    host,
    port: clusterPort,
    ...clusterOptions,
  });
  await cluster.start();

  return {
    repositories,
    cluster,
    async stop() {
      await cluster.stop();
      await gitServer.stop();
    },
  };
}

/** Handles release requests that are sent to the git server. */
async function handleAdminAction(
  gitUrl: string,
  action: string,
  { component }: Record<string, unknown>,
): Promise<string> {
  if (action !== 'release') {
    throw new Error(`Unknown action "${action}".`);
  }
  const { version, commit } = await release(gitUrl, findComponent(component));
  return `${component} ${version} was pushed (${commit.slice(0, 8)}).`;
}
