import { IncomingMessage, ServerResponse } from 'node:http';
import { join } from 'node:path';
import { writeJson } from '../files';
import { conditionally } from '../forges/conditionally';
import type { ForgeResponse } from '../forges/pullRequestContract';
import { Repositories } from '../git/Repositories';
import { isCrossOrigin, readBody, sendJson, sendText } from '../http';
import { findRoute } from './api';
import { notFound, refuse } from './api/responses';
import { servePullPage } from './page';
import { SimulatedRepository } from './SimulatedRepository';
import { readPulls } from './storedPulls';

const API = /^\/api(?:\/v3)?(\/.*)$/;
const PULL_PAGE = /^\/([^/]+)\/([^/]+)\/pull\/(\d+)$/;
/** Backstage's links to a repository on GitHub, its commits and comparisons. */
const LINK = /^\/([^/]+)\/([\w-]+(?:\/(?:commit|compare)\/[\w.]+)?)$/;

export interface SimulatedGithubOptions {
  repositories: Repositories;
  /** Origin of the URLs of web pages. */
  webUrl: string;
  /** Owner of all repositories. Defaults to `git`, as in the git server's URLs. */
  owner?: string;
  /** The only valid API token. By default, no token is required. */
  token?: string;
  /** Whether to store pull requests in their repository's folder. */
  persist?: boolean;
}

/**
 * GitHub's API and pull request pages, for the repositories of a `GitServer`.
 * Pass `serve` as its `forge` option.
 */
export class SimulatedGithub {
  /** Each API request, such as `GET /repos/git/deploy/pulls`. Empty if persistent. */
  readonly requests: string[] = [];
  readonly graphqlQueries = new Set<string>();
  /** Number of API requests that count against the rate limit: all but 304. */
  rateLimitUsed = 0;
  /**
   * Called before and after each API request is handled. A result replaces the
   * response: `cut` closes the connection, and `hang` never responds.
   */
  intercept: (
    moment: 'before' | 'after',
    request: string,
  ) => ForgeResponse | 'cut' | 'hang' | undefined = () => undefined;
  /** Awaited before an API response is sent. */
  delay?: (request: string) => Promise<void>;

  readonly #owner: string;
  readonly #repositories = new Map<string, SimulatedRepository>();
  #queue: Promise<unknown> = Promise.resolve();

  constructor(private readonly options: SimulatedGithubOptions) {
    this.#owner = options.owner ?? 'git';
  }

  repository(name: string): SimulatedRepository {
    const { repositories, webUrl } = this.options;
    const repository =
      this.#repositories.get(name) ??
      new SimulatedRepository(
        this.#owner,
        repositories.directory(name),
        `${webUrl}/${this.#owner}/${name}`,
      );
    this.#repositories.set(name, repository);
    return repository;
  }

  /** Handles a request if the URL is one of GitHub's, and returns whether it did. */
  async serve(req: IncomingMessage, res: ServerResponse): Promise<boolean> {
    const [path, search] = (req.url ?? '').split(/\?(.*)/s);
    const api = API.exec(path);
    const link = LINK.exec(path);
    const [, owner, name, number] = PULL_PAGE.exec(path) ?? [];
    if (api) {
      await this.#serveApi(req, res, `${req.method} ${api[1]}`, search);
    } else if (link?.[1] === this.#owner) {
      res.writeHead(302, { Location: `/view/${link[2]}` }).end();
    } else if (this.#exists(owner, name)) {
      await servePullPage(req, res, {
        name,
        number: Number(number),
        transaction: work => this.#transaction(name, work),
      });
    } else {
      return false;
    }
    return true;
  }

  async #serveApi(
    req: IncomingMessage,
    res: ServerResponse,
    request: string,
    search?: string,
  ): Promise<void> {
    // A persistent instance runs for days.
    if (!this.options.persist) {
      this.requests.push(request);
    }
    const handled =
      this.intercept('before', request) ??
      (await this.#handle(req, request, search).catch(error =>
        refuse(422, error.message),
      ));
    const answer = this.intercept('after', request) ?? handled;
    await this.delay?.(request);
    if (answer === 'cut') {
      res.destroy();
    } else if (answer !== 'hang') {
      const response = conditionally(req, answer);
      this.rateLimitUsed += response.status === 304 ? 0 : 1;
      send(res, response);
    }
  }

  async #handle(
    req: IncomingMessage,
    request: string,
    search?: string,
  ): Promise<ForgeResponse> {
    const { token } = this.options;
    const { authorization = '' } = req.headers;
    if (isCrossOrigin(req)) {
      return refuse(403, 'Cross-origin requests are not allowed.');
    }
    if (token && /^(?:Bearer|token) (.*)/.exec(authorization)?.[1] !== token) {
      return refuse(401, 'Bad credentials');
    }
    const body: unknown = JSON.parse((await readBody(req)) || '{}');
    const { query: graphql } = body as { query?: string };
    if (graphql) {
      this.graphqlQueries.add(graphql);
    }
    const route = findRoute(request, body);
    if (!route || !this.#exists(route.params.owner, route.params.repo)) {
      return notFound();
    }
    const { handler, params } = route;
    const query = Object.fromEntries(new URLSearchParams(search));
    return this.#transaction(params.repo, async repository =>
      handler({ repository, params, query, body }),
    );
  }

  #exists(owner: string, name: string): boolean {
    return owner === this.#owner && this.options.repositories.has(name);
  }

  /** Runs one at a time, so that no pull request is closed during its merge. */
  #transaction<T>(
    name: string,
    work: (repository: SimulatedRepository) => Promise<T>,
  ): Promise<T> {
    const repository = this.repository(name);
    const done = this.#queue.then(() =>
      this.options.persist
        ? withStoredPulls(repository, work)
        : work(repository),
    );
    this.#queue = done.catch(() => {});
    return done;
  }
}

async function withStoredPulls<T>(
  repository: SimulatedRepository,
  work: (repository: SimulatedRepository) => Promise<T>,
): Promise<T> {
  const file = join(repository.directory, 'pulls.json');
  repository.pulls = await readPulls(file);
  const before = JSON.stringify(repository.pulls);
  const result = await work(repository);
  if (JSON.stringify(repository.pulls) !== before) {
    await writeJson(file, repository.pulls);
  }
  return result;
}

function send(
  res: ServerResponse,
  { status, body, headers = {} }: ForgeResponse,
) {
  Object.entries(headers).forEach(([key, value]) => res.setHeader(key, value));
  if (status === 304) {
    res.writeHead(status).end();
  } else if (Buffer.isBuffer(body)) {
    sendText(res, status, body);
  } else {
    sendJson(res, status, body ?? '');
  }
}
