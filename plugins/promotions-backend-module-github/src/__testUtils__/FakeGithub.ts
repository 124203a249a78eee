import { GitServer } from '@promotions/demo';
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
import { Answer, ok, pageOf, refuse, text } from './answers';
import { FakeDeployments } from './FakeDeployments';
import {
  BranchProtection,
  BranchRule,
  CheckRun,
  Comment,
  CreatePull,
  ListedPull,
  ListPulls,
  MergePull,
  MergeResult,
  Pull,
  Status,
  UpdatePull,
  ValidationError,
} from './github';
import {
  commentSchema,
  createSchema,
  listQuery,
  mergeSchema,
  pageQuery,
  updateSchema,
} from './requests';
import { commitIn, git, mergeIn } from '@promotions/demo/forges';

export const TOKEN = 'ghs_a-token-that-nobody-may-see';
/** The repositories of the git server lie below it. */
const OWNER = 'git';

interface StoredPull {
  number: number;
  title: string;
  body: string;
  head: string;
  base: string;
  state: 'open' | 'closed';
  draft: boolean;
  comments: Comment[];
  /** Of its branch, as long as it is open. */
  sha: string;
  merged?: string;
}

/**
 * Speaks the few calls of the REST API of GitHub that are needed, over real
 * repositories behind a real git server. What it merges is merged by git.
 */
export class FakeGithub {
  readonly pulls: StoredPull[] = [];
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
  /** Set where the rules of the branch ask for something. */
  mergeableState?: string;
  /** GitHub needs a moment for it: this many times it is not known yet. */
  unknownMergeability = 0;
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

  async head(branch: string): Promise<string | undefined> {
    const ref = `refs/heads/${branch}`;
    return git(this.bare(), 'rev-parse', '--verify', '--quiet', ref).catch(
      () => undefined,
    );
  }

  /** A file as it is on the branch. */
  file(path: string, branch = 'main'): Promise<string> {
    return git(this.bare(), 'show', `${branch}:${path}`);
  }

  /** As a person does it on the page of the request. */
  async close(number: number): Promise<void> {
    this.pulls[number - 1].state = 'closed';
  }

  async merge(
    number: number,
    method: 'merge' | 'squash' | 'rebase' = 'merge',
  ): Promise<string | undefined> {
    const pull = this.pulls[number - 1];
    const head = await this.#headOf(pull);
    const { base, title } = pull;
    const merging = { method, base, head, title };
    const merged = await mergeIn(this.bare(), merging, true);
    if (merged) {
      Object.assign(pull, { merged, sha: head, state: 'closed' });
    }
    return merged;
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
      case 'GET pulls 1':
        return this.#list(listQuery.parse(asked));
      case 'POST pulls 1':
        return this.#create(createSchema.parse(JSON.parse(body)));
      case 'GET pulls 2':
        return this.#show(Number(id));
      case 'PUT pulls 3':
        return this.#mergeNow(Number(id), mergeSchema.parse(JSON.parse(body)));
      case 'PATCH pulls 2':
        return this.#update(Number(id), updateSchema.parse(JSON.parse(body)));
      case 'GET issues 3':
        pageQuery.parse(asked);
        return ok(this.pulls[Number(id) - 1].comments);
      case 'POST issues 3':
        return this.#comment(
          Number(id),
          commentSchema.parse(JSON.parse(body)).body,
        );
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
        return refuse(404, 'Not Found');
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

  async #update(
    number: number,
    { state, ...texts }: UpdatePull,
  ): Promise<Answer> {
    const pull = this.pulls[number - 1];
    Object.assign(pull, texts);
    if (state === 'closed' && pull.state === 'open') {
      pull.sha = await this.#headOf(pull);
      pull.state = state;
    }
    return ok(await this.#whole(pull));
  }

  #comment(number: number, body: string): Answer {
    const { comments } = this.pulls[number - 1];
    const comment: Comment = { id: comments.length + 1, body };
    comments.push(comment);
    return { status: 201, body: comment };
  }

  async #list({
    state = 'open',
    head,
    base,
    per_page: size = 30,
    page = 1,
  }: ListPulls): Promise<Answer> {
    const found = this.pulls.filter(
      pull =>
        (state === 'all' || pull.state === state) &&
        (!head || head === `${OWNER}:${pull.head}`) &&
        (!base || base === pull.base),
    );
    const listed: ListedPull[] = [];
    for (const pull of found.reverse().slice((page - 1) * size, page * size)) {
      listed.push(await this.#shown(pull));
    }
    return ok(listed);
  }

  async #create({
    title = '',
    head,
    base,
    body = '',
  }: CreatePull): Promise<Answer> {
    const sha = await this.head(head);
    const onto = await this.head(base);
    const invalid = (message: string): Answer => {
      const error: ValidationError = {
        message: 'Validation Failed',
        documentation_url: 'https://docs.github.com/rest',
        errors: [{ resource: 'PullRequest', code: 'custom', message }],
      };
      return { status: 422, body: error };
    };
    if (!sha || !onto) {
      return invalid(`${sha ? 'base' : 'head'} is invalid`);
    }
    if (
      this.pulls.some(
        pull =>
          pull.state === 'open' && pull.head === head && pull.base === base,
      )
    ) {
      return invalid(`A pull request already exists for ${OWNER}:${head}.`);
    }
    const range = `${onto}..${sha}`;
    if ((await git(this.bare(), 'rev-list', '--count', range)) === '0') {
      return invalid(`No commits between ${base} and ${head}`);
    }
    const pull: StoredPull = {
      number: this.pulls.length + 1,
      ...{ title, body, head, base, sha },
      state: 'open',
      draft: false,
      comments: [],
    };
    this.pulls.push(pull);
    return { status: 201, body: await this.#whole(pull) };
  }

  async #show(number: number): Promise<Answer> {
    const pull = this.pulls[number - 1];
    return pull ? ok(await this.#whole(pull)) : refuse(404, 'Not Found');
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
    const state = (await this.#whole(pull)).mergeable_state;
    if (this.mergeQueue) {
      return refuse(
        405,
        'Repository rule violations found\n\nChanges must be made through the merge queue\n\n',
      );
    }
    if (pull.state === 'closed' || state === 'blocked' || state === 'draft') {
      return refuse(405, 'Pull Request is not mergeable');
    }
    if (sha && sha !== (await this.#headOf(pull))) {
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

  async #shown(
    pull: StoredPull,
  ): Promise<ListedPull & Pick<StoredPull, 'state'>> {
    const sha = await this.#headOf(pull);
    const baseSha = (await this.head(pull.base)) ?? '';
    // As it is at one moment: it may be merged meanwhile.
    const { number, head, base, title, body, state, draft } = pull;
    return {
      id: 1000 + number,
      node_id: `PR_${number}`,
      ...{ number, title, body, state, draft },
      html_url: `${this.git.baseUrl}/${OWNER}/deploy/pull/${number}`,
      merged_at: pull.merged ? '2026-01-02T03:04:05Z' : null,
      // While it is open this is a commit that was made to try it.
      merge_commit_sha: pull.merged ?? 'f'.repeat(40),
      head: { label: `${OWNER}:${head}`, ref: head, sha },
      base: { label: `${OWNER}:${base}`, ref: base, sha: baseSha },
    };
  }

  async #whole(pull: StoredPull): Promise<Pull> {
    const mergeability = await this.#mergeability(pull);
    const shown = await this.#shown(pull);
    return { ...shown, ...mergeability, merged: shown.merged_at !== null };
  }

  async #mergeability(
    pull: StoredPull,
  ): Promise<Pick<Pull, 'mergeable' | 'mergeable_state'>> {
    if (pull.state === 'closed' || this.unknownMergeability > 0) {
      this.unknownMergeability -= 1;
      return { mergeable: null, mergeable_state: 'unknown' };
    }
    const { base, title } = pull;
    const head = await this.#headOf(pull);
    const merging = { method: 'merge' as const, base, head, title };
    if (!(await mergeIn(this.bare(), merging, false))) {
      return { mergeable: false, mergeable_state: 'dirty' };
    }
    return {
      mergeable: true,
      mergeable_state: pull.draft ? 'draft' : this.mergeableState ?? 'clean',
    };
  }

  async #headOf({ state, head, sha }: StoredPull): Promise<string> {
    return (state === 'open' && (await this.head(head))) || sha;
  }
}
