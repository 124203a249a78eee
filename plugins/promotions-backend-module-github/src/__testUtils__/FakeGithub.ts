import { GitServer } from '@promotions/testkit/git';
import { commitIn, git } from '@promotions/testkit/forges';
import {
  Answer,
  BranchProtection,
  BranchRule,
  CheckRun,
  MergePull,
  MergeResult,
  mergeSchema,
  ok,
  OWNER,
  pageOf,
  pageQuery,
  refuse,
  SimulatedPulls,
  Status,
} from '@promotions/testkit/github';
import { mkdtemp, rm } from 'node:fs/promises';
import {
  createServer,
  IncomingMessage,
  Server,
  ServerResponse,
} from 'node:http';
import { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { FakeDeployments } from './FakeDeployments';

export const TOKEN = 'ghs_a-token-that-nobody-may-see';

/**
 * Speaks the few calls of the REST API of GitHub that are needed, over real
 * repositories behind a real git server. What it merges is merged by git.
 */
export class FakeGithub extends SimulatedPulls {
  /** `<method> <path>` of each request that came, and whether it was answered. */
  readonly asked: string[] = [];
  readonly deployments = new FakeDeployments();
  checkRuns: CheckRun[] = [];
  statuses: Status[] = [];
  /** Checks that have to pass: by the protection of the branch, and by a ruleset. */
  required: { protection: string[]; ruleset: string[] } = {
    protection: [],
    ruleset: [],
  };
  /** The branch is merged to by a queue alone. */
  mergeQueue = false;
  allowed: string[] = ['merge', 'squash', 'rebase'];
  /**
   * Asked before and after each request is carried out: what it returns is
   * answered in place of it; `cut` cuts the connection, `hang` never answers.
   */
  intercept: (
    moment: 'before' | 'after',
    request: string,
  ) => Answer | 'cut' | 'hang' | undefined = () => undefined;
  /** An answer that is ready is sent once this is over. */
  delay?: (request: string) => Promise<void>;
  private api?: Server;

  readonly git: GitServer;

  private constructor(private readonly dir: string, server: GitServer) {
    super({
      directory: server.repositories.directory('deploy'),
      pageUrl: `${server.baseUrl}/${OWNER}/deploy`,
    });
    this.git = server;
  }

  static async start(repository = 'deploy'): Promise<FakeGithub> {
    const dir = await mkdtemp(join(tmpdir(), 'promotions-github-'));
    const server = new GitServer({
      root: join(dir, 'served'),
      credentials: { username: 'x-access-token', password: TOKEN },
    });
    await server.start();
    await server.repositories.create(repository);
    const github = new FakeGithub(dir, server);
    github.api = createServer((req, res) => {
      github.#handle(req, res).catch(error => {
        res.writeHead(500).end(String(error));
      });
    });
    await new Promise<void>(resolve => {
      github.api!.listen(0, '127.0.0.1', resolve);
    });
    return github;
  }

  async stop(): Promise<void> {
    this.api?.closeAllConnections();
    await new Promise(resolve => this.api?.close(resolve));
    await this.git.stop();
    await rm(this.dir, { recursive: true, force: true });
  }

  get apiBaseUrl(): string {
    const { port } = this.api!.address() as AddressInfo;
    return `http://127.0.0.1:${port}/api/v3`;
  }

  /** Below `integrations` of the configuration. */
  get integration() {
    return {
      host: new URL(this.git.baseUrl).host,
      apiBaseUrl: this.apiBaseUrl,
    };
  }

  /**
   * Address of a file as a web server gives it, by a name of the machine that
   * is none of a forge.
   */
  rawUrl(path: string): string {
    const base = this.git.baseUrl.replace('localhost', '127.0.0.1');
    return `${base}/raw/deploy/main/${path}`;
  }

  bare(repository = 'deploy'): string {
    return this.git.repositories.directory(repository);
  }

  /** Commits files to a branch as a person would, and gives the hash. */
  async commit(
    files: Record<string, string>,
    options: { branch?: string; from?: string; message?: string } = {},
  ): Promise<string> {
    const { branch = 'main', message = 'Change' } = options;
    const { from = branch } = options;
    const base = (await this.head(from)) ? from : undefined;
    return commitIn(this.bare(), { base, branch, files, message });
  }

  /** A file as it is on the branch. */
  file(path: string, branch = 'main'): Promise<string> {
    return git(this.bare(), 'show', `${branch}:${path}`);
  }

  /** As a person does it on the page of the request. */
  async close(number: number): Promise<void> {
    this.pulls[number - 1].state = 'closed';
  }

  async #handle(req: IncomingMessage, res: ServerResponse): Promise<void> {
    const url = new URL(req.url ?? '', this.apiBaseUrl);
    const path = url.pathname.replace(/^\/api\/v3/, '');
    const request = `${req.method} ${path}`;
    this.asked.push(request);
    const body = await text(req);
    const before = this.intercept('before', request);
    const carriedOut =
      before ?? (await this.#answer(req, { path, query: url, body }));
    const answer = this.intercept('after', request) ?? carriedOut;
    await this.delay?.(request);
    if (answer === 'cut') {
      req.socket.destroy();
    }
    if (answer === 'cut' || answer === 'hang') {
      return;
    }
    res.writeHead(answer.status, {
      'content-type': 'application/json; charset=utf-8',
      ...answer.headers,
    });
    res.end(JSON.stringify(answer.body ?? ''));
  }

  async #answer(
    req: IncomingMessage,
    { path, query, body }: { path: string; query: URL; body: string },
  ): Promise<Answer> {
    if (req.headers.authorization !== `Bearer ${TOKEN}`) {
      return refuse(401, 'Bad credentials');
    }
    const [, repos, owner, name, ...rest] = path.split('/');
    if (
      repos !== 'repos' ||
      owner !== OWNER ||
      !this.git.repositories.has(name)
    ) {
      return refuse(404, 'Not Found');
    }
    const [kind, id, action] = rest.map(decodeURIComponent);
    const asked = Object.fromEntries(query.searchParams);
    if (kind === 'deployments') {
      return this.deployments.answer({ method: req.method, id, asked, body });
    }
    switch (`${req.method} ${kind} ${rest.length}`) {
      case 'PUT pulls 3':
        return this.#mergeNow(Number(id), mergeSchema.parse(JSON.parse(body)));
      case 'GET branches 2':
        return ok(this.#protection(id));
      case 'GET rules 3':
        pageQuery.parse(asked);
        return ok(this.#rules());
      case 'GET commits 3':
        return ok(
          action === 'status'
            ? { statuses: pageOf(this.statuses, pageQuery.parse(asked)) }
            : { check_runs: pageOf(this.checkRuns, pageQuery.parse(asked)) },
        );
      default:
        return this.answer(req.method, rest, asked, body);
    }
  }

  #protection(name: string): BranchProtection {
    const { protection: contexts } = this.required;
    return {
      name,
      protected: contexts.length > 0,
      protection: {
        enabled: contexts.length > 0,
        required_status_checks: {
          enforcement_level: contexts.length > 0 ? 'everyone' : 'off',
          contexts,
          checks: contexts.map(context => ({ context, app_id: null })),
        },
      },
    };
  }

  #rules(): BranchRule[] {
    const { ruleset } = this.required;
    return ruleset.length === 0
      ? []
      : [
          {
            type: 'required_status_checks',
            parameters: {
              strict_required_status_checks_policy: false,
              required_status_checks: ruleset.map(context => ({ context })),
            },
          },
        ];
  }

  async #mergeNow(
    number: number,
    { merge_method: method = 'merge', sha }: MergePull,
  ): Promise<Answer> {
    const pull = this.pulls[number - 1];
    if (!pull) {
      return refuse(404, 'Not Found');
    }
    if (!this.allowed.includes(method)) {
      return refuse(
        405,
        `${method} merges are not allowed on this repository.`,
      );
    }
    const state = (await this.whole(pull)).mergeable_state;
    if (this.mergeQueue) {
      return refuse(
        405,
        'Repository rule violations found\n\nChanges must be made through the merge queue\n\n',
      );
    }
    if (pull.state === 'closed' || state === 'blocked' || state === 'draft') {
      return refuse(405, 'Pull Request is not mergeable');
    }
    if (sha && sha !== (await this.headOf(pull))) {
      return refuse(409, 'Head branch was modified. Review and try again.');
    }
    const merged = await this.merge(number, method);
    if (!merged) {
      return refuse(405, 'Pull Request is not mergeable');
    }
    const result: MergeResult = {
      sha: merged,
      merged: true,
      message: 'Pull Request successfully merged',
    };
    return ok(result);
  }
}
