import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GitServer, GitServerOptions } from '../git/GitServer';
import { sendText } from '../http';
import { SimulatedGithub } from './SimulatedGithub';
import { SimulatedRepository } from './SimulatedRepository';

export const TOKEN = 'ghs_a-token-that-nobody-may-see';
const CREDENTIALS = { username: 'x-access-token', password: TOKEN };

export interface TestGithubOptions {
  /** Name of the repository. Defaults to `deploy`. */
  name?: string;
  owner?: string;
  /** Host of the integration and of page URLs. Defaults to the git server's. */
  host?: string;
}

/** A running simulated GitHub with one empty repository. Git and the API require `TOKEN`. */
export class TestGithub extends SimulatedGithub {
  readonly repo: SimulatedRepository;
  readonly cloneUrl: string;
  readonly apiBaseUrl: string;
  /** An entry of `integrations.github`, without a token. */
  readonly integration: { host: string; apiBaseUrl: string };
  /** An entry of a grant's `repositories` that allows all repositories. */
  readonly grant;
  /** Names of the repositories whose git requests fail with HTTP 503. */
  readonly unavailable = new Set<string>();
  readonly #rawBaseUrl: string;

  private constructor(
    readonly server: GitServer,
    name: string,
    { owner, host }: TestGithubOptions,
  ) {
    const { repositories, baseUrl } = server;
    const webUrl = host ? `https://${host}` : baseUrl;
    super({ repositories, webUrl, owner, token: TOKEN });
    // A second name of the machine, which no integration claims.
    const otherOrigin = baseUrl.replace('localhost', '127.0.0.1');
    this.repo = this.repository(name);
    this.cloneUrl = server.cloneUrl(name);
    this.apiBaseUrl = `${otherOrigin}/api/v3`;
    this.integration = {
      host: new URL(webUrl).host,
      apiBaseUrl: this.apiBaseUrl,
    };
    this.grant = {
      url: `${baseUrl}/git/*`,
      paths: ['**'],
      allowLoopback: true,
      credentials: CREDENTIALS,
    };
    this.#rawBaseUrl = `${otherOrigin}/raw/${name}/main`;
  }

  static async start(options: TestGithubOptions = {}): Promise<TestGithub> {
    const { name = 'deploy' } = options;
    const serverOptions: GitServerOptions = {
      root: await mkdtemp(join(tmpdir(), 'promotions-github-')),
      credentials: CREDENTIALS,
    };
    const server = new GitServer(serverOptions);
    await server.repositories.create(name);
    await server.start();
    // The simulation needs the port, so it is attached after the start.
    const github = new TestGithub(server, name, options);
    serverOptions.forge = async (req, res) => {
      const [, repository] = /^\/git\/([^/]+)\.git\//.exec(req.url ?? '') ?? [];
      if (!github.unavailable.has(repository)) {
        return github.serve(req, res);
      }
      sendText(res, 503, 'Service unavailable.\n');
      return true;
    };
    return github;
  }

  async stop(): Promise<void> {
    await this.server.stop();
    await rm(this.server.repositories.root, {
      recursive: true,
      force: true,
      maxRetries: 5,
    });
  }

  /** URL of a file on `main` that is read without the GitHub integration. */
  rawUrl(path: string): string {
    return `${this.#rawBaseUrl}/${path}`;
  }
}
