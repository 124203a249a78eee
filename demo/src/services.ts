import { GitServer, Repositories } from '@promotions/testkit/git';
import { SimulatedGithub } from '@promotions/testkit/github';
import { forward, sendText } from '@promotions/testkit/http';
import { startRegistry } from '@promotions/testkit/registry';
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

export type DemoServices = Awaited<ReturnType<typeof startServices>>;

/** Starts the git server, the registry and the simulated cluster. */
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
  // Not awaited, because only one component needs the registry.
  const registry = startRegistry(join(dataDir, 'registry'));
  const registryError = registry.then(
    () => undefined,
    (error: Error) => error,
  );
  const gitServer = new GitServer({
    root,
    host,
    port: gitPort,
    pushLog: join(dataDir, 'pushes.jsonl'),
    administer: (action, fields) => handleAdminAction(git, action, fields),
    forge: (req, res) => github.serve(req, res),
    registry: (req, res) =>
      registry.then(
        ({ url }) => forward(req, res, url),
        error => sendText(res, 503, `${error.message}\n`),
      ),
  });
  await gitServer.start();
  const cluster = new SimulatedCluster({
    stateFile: join(dataDir, 'cluster.json'),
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
    /** Resolves once the newest images are pushed, or to the reason why they are not. */
    imageError: registryError.then(
      error => error ?? pushNewestImages(git, repositories),
    ),
    async stop() {
      await cluster.stop();
      await gitServer.stop();
      if (!(await registryError)) {
        await (await registry).stop();
      }
    },
  };
}

async function pushNewestImages(
  gitUrl: string,
  repositories: Repositories,
): Promise<Error | undefined> {
  try {
    for (const { name } of components.filter(({ image }) => image)) {
      await pushNewestImage(gitUrl, repositories, name);
    }
    return undefined;
  } catch (error) {
    return error as Error;
  }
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
