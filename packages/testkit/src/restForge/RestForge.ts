import { ForgeCall } from '@promotions/backstage-plugin-promotions-node';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, IncomingMessage, ServerResponse } from 'node:http';
import { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import {
  branchHead,
  commitIn,
  ForgeResponse,
  git,
  grantedCall,
  mergeIn,
  MergeOptions,
  SimulatedForge,
} from '../forges';
import { HttpBackend, Repositories } from '../git';
import { ApiDescription } from './Declarations';

export const TOKEN = 'a-token-that-nobody-may-see';

export function basicAuth(username: string): string {
  return `Basic ${btoa(`${username}:${TOKEN}`)}`;
}

export interface StoredPull {
  number: number;
  state: 'open' | 'merged' | 'closed';
  title: string;
  description: string;
  source: string;
  target: string;
  head: string;
  /** Increases whenever the head changes. */
  version: number;
  mergeCommit?: string;
  isDraft?: boolean;
  isFork?: boolean;
  comments: string[];
  labels: string[];
  reviewers: string[];
  /** Whether ada has requested changes. */
  needsChanges?: boolean;
}

export interface StoredBuild {
  commit: string;
  name: string;
  state: 'pending' | 'passed' | 'failed';
}

export interface RouteRequest {
  /** The values of the placeholders in the path. */
  params: Record<string, string>;
  query: URLSearchParams;
  body: any;
}

export interface Route {
  /** The method and the path below `apiPath`, such as `GET /pulls/{number}`. */
  request: string;
  /** Its name in the description. Defaults to `request`. */
  operation?: string;
  respond(request: RouteRequest): ForgeResponse | Promise<ForgeResponse>;
}

/**
 * The base of a simulated forge with one real git repository. It checks every
 * request and response against the vendor's description of the API.
 */
export abstract class RestForge implements SimulatedForge {
  pulls: StoredPull[] = [];
  /** Oldest first. */
  builds: StoredBuild[] = [];
  /** The rules of `main`. The required build is `ci`. */
  requires: { approval?: boolean; build?: boolean } = {};
  /** The allowed merge strategies. Defaults to all. */
  strategies?: string[];
  /** Whether pull requests keep their head after a push, as they briefly do. */
  lags = false;
  /** Awaited between the checks of a merge request and the merge. */
  beforeMerge?: () => Promise<unknown>;
  /** The differences from the description that are not in `undocumented`. */
  violations = new Set<string>();
  intercept: SimulatedForge['intercept'] = () => undefined;
  /** The public origin, if the server is behind a proxy. */
  publicOrigin?: string;

  protected abstract readonly clonePath: string;
  protected abstract readonly apiPath: string;
  /** The accepted values of the `Authorization` header. */
  protected abstract readonly accepts: { git: string[]; api: string[] };
  protected abstract readonly description: ApiDescription;
  /** The differences from the description that have another source. */
  protected abstract readonly undocumented: RegExp[];
  protected abstract readonly routes: Route[];

  readonly #server = createServer((req, res) => {
    this.#handle(req, res).catch(error => {
      this.violations.add(`${req.url}: ${error.stack}`);
      res.writeHead(500).end();
    });
  });
  readonly #git = new HttpBackend();
  #repositories!: Repositories;
  #initialBranches: Record<string, string> = {};

  /** `a.txt` is `a: 1` on `main`, and `a: 2` on `change/one`. */
  async start(): Promise<void> {
    const root = await mkdtemp(join(tmpdir(), 'promotions-forge-'));
    this.#repositories = new Repositories(root);
    await this.#repositories.create('deploy');
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    this.#initialBranches = {
      main: await this.commit({ 'a.txt': 'a: 1\n' }),
      'change/one': await this.commit({ 'a.txt': 'a: 2\n' }, 'change/one'),
    };
  }

  async reset(): Promise<void> {
    this.pulls = [];
    this.builds = [];
    this.requires = {};
    this.strategies = undefined;
    this.lags = false;
    this.beforeMerge = undefined;
    this.violations.clear();
    this.intercept = () => undefined;
    for (const [branch, commit] of Object.entries(this.#initialBranches)) {
      if ((await branchHead(this.bare, branch)) !== commit) {
        await this.git('update-ref', `refs/heads/${branch}`, commit);
      }
    }
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    await once(this.#server.close(), 'close');
    await this.#git.stop();
    await rm(this.#repositories.root, {
      recursive: true,
      force: true,
      maxRetries: 5,
    });
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  get origin(): string {
    return this.publicOrigin ?? `http://127.0.0.1:${this.port}`;
  }

  get host(): string {
    return new URL(this.origin).host;
  }

  get cloneUrl(): string {
    return this.origin + this.clonePath;
  }

  call(
    credentials: { username: string; scheme?: 'Bearer' },
    url = this.cloneUrl,
  ): ForgeCall {
    const repository = {
      url,
      credentials: { ...credentials, password: TOKEN },
    };
    return { ...grantedCall(url, TOKEN), repository };
  }

  git(...args: string[]): Promise<string> {
    return git(this.bare, ...args);
  }

  /** Creates a missing branch from `main`. */
  async commit(files: Record<string, string>, branch = 'main') {
    const base = (await this.head(branch)) ?? (await this.head('main'));
    return commitIn(this.bare, { base, branch, files, message: 'Change' });
  }

  head(branch: string): Promise<string | undefined> {
    return branchHead(this.bare, branch);
  }

  file(path: string): Promise<string> {
    return this.git('show', `main:${path}`);
  }

  async close(number: number): Promise<void> {
    this.pulls[number - 1].state = 'closed';
  }

  /** Merges the current commit of the source branch. */
  async merge(
    number: number,
    method: MergeOptions['method'] = 'merge',
    title = `Merge ${number}`,
  ): Promise<void> {
    const pull = this.pulls[number - 1];
    const head = (await this.head(pull.source))!;
    const options = { method, base: pull.target, head, title };
    const mergeCommit = await mergeIn(this.bare, options, true);
    Object.assign(pull, { state: 'merged', head, mergeCommit });
  }

  /** The body and the `x-event-key` header of a webhook of the vendor. */
  abstract webhook(pull?: StoredPull): { eventPayload: object; key?: string };

  protected abstract refuse(status: number, message: string): ForgeResponse;

  protected get bare(): string {
    return this.#repositories.directory('deploy');
  }

  protected async addPull(
    fields: Pick<StoredPull, 'title' | 'description' | 'source' | 'target'>,
  ): Promise<StoredPull> {
    const head = (await this.head(fields.source))!;
    const pull: StoredPull = {
      number: this.pulls.length + 1,
      state: 'open',
      head,
      version: 0,
      comments: [],
      labels: [],
      reviewers: [],
      ...fields,
    };
    this.pulls.push(pull);
    return pull;
  }

  protected findOpen(source: string, target: string): StoredPull | undefined {
    return this.pulls.find(
      pull =>
        pull.state === 'open' &&
        !pull.isFork &&
        pull.source === source &&
        pull.target === target,
    );
  }

  /** The latest build of each name. */
  protected buildsOf(commit: string): StoredBuild[] {
    const builds = this.builds.filter(build => build.commit === commit);
    return [...new Map(builds.map(build => [build.name, build])).values()];
  }

  protected requiredBuild({ head }: StoredPull) {
    return this.buildsOf(head).find(({ name }) => name === 'ci')?.state;
  }

  protected resolve(ref: string): Promise<string | undefined> {
    return ref.startsWith('refs/heads/')
      ? this.head(ref.slice('refs/heads/'.length))
      : this.git('rev-parse', '--verify', `${ref}^{commit}`).catch(
          () => undefined,
        );
  }

  protected async isBehind({ target, head }: StoredPull): Promise<boolean> {
    return (await this.git('rev-list', '-1', target, `^${head}`)) !== '';
  }

  protected async conflicts(pull: StoredPull): Promise<boolean> {
    const { target: base, head, title } = pull;
    const options = { method: 'merge', base, head, title } as const;
    return (
      (await this.isBehind(pull)) && !(await mergeIn(this.bare, options, false))
    );
  }

  protected async followPushes(): Promise<void> {
    for (const pull of this.pulls.filter(({ state }) => state === 'open')) {
      const head = await this.head(pull.source);
      if (head && head !== pull.head) {
        Object.assign(pull, { head, version: pull.version + 1 });
      }
    }
  }

  async #handle(req: IncomingMessage, res: ServerResponse): Promise<void> {
    const url = new URL(req.url!, this.origin);
    const { authorization = '' } = req.headers;
    if (url.pathname.startsWith(`${this.clonePath}/`)) {
      if (!this.accepts.git.includes(authorization)) {
        res.writeHead(401).end();
        return;
      }
      await this.#git.serve(req, res, {
        root: this.#repositories.root,
        path: url.pathname.replace(this.clonePath, '/deploy.git'),
        query: url.search.slice(1),
        env: {},
      });
      return;
    }
    const requestLine = `${req.method} ${url.pathname}`;
    const response =
      this.intercept('before', requestLine) ??
      (this.accepts.api.includes(authorization)
        ? await this.#respond(req, url)
        : this.refuse(401, 'Unauthorized'));
    const answer = this.intercept('after', requestLine) ?? response;
    if (answer === 'cut') {
      res.destroy();
    } else if (answer !== 'hang') {
      res.writeHead(answer.status, { connection: 'close', ...answer.headers });
      res.end(JSON.stringify(answer.body));
    }
  }

  async #respond(req: IncomingMessage, url: URL): Promise<ForgeResponse> {
    const { searchParams: query, pathname } = url;
    const body = JSON.parse((await text(req)) || 'null') ?? undefined;
    if (!this.lags) {
      await this.followPushes();
    }
    for (const { request, operation = request, respond } of this.routes) {
      const [method, template] = request.split(' ');
      // Only the name of a ref can contain slashes.
      const pattern = template.replace(/{(\w+)}/g, (_, name) =>
        name === 'name' ? '(?<name>.+)' : `(?<${name}>[^/]+)`,
      );
      const match = new RegExp(`^${this.apiPath}${pattern}$`).exec(pathname);
      if (match && method === req.method) {
        const response = await respond({ params: match.groups!, query, body });
        this.description({ operation, query, body, response })
          .map(problem => `${operation}: ${problem}`)
          .filter(line => !this.undocumented.some(known => known.test(line)))
          .forEach(line => this.violations.add(line));
        return response;
      }
    }
    throw new Error('The simulation has no such route.');
  }
}
