import { git, mergeIn } from '../forges/scratch';
import { Answer, ok, pageOf, refuse } from './answers';
import {
  Comment,
  CreatePull,
  ListedPull,
  ListPulls,
  Pull,
  UpdatePull,
  ValidationError,
} from './github';
import {
  commentSchema,
  createSchema,
  listQuery,
  pageQuery,
  updateSchema,
} from './requests';
import { StoredPull } from './storedPulls';

/** The repositories of the git server lie below it. */
export const OWNER = 'git';

/** The pull requests of one repository, as GitHub's REST API has them. What it merges, git merges. */
export class SimulatedPulls {
  /** Set where the rules of the branch ask for something. */
  mergeableState?: string;
  /** GitHub needs a moment for it: this many times it is not known yet. */
  unknownMergeability = 0;

  constructor(
    private readonly repository: { directory: string; pageUrl: string },
    readonly pulls: StoredPull[] = [],
  ) {}

  bare(): string {
    return this.repository.directory;
  }

  async head(branch: string): Promise<string | undefined> {
    const ref = `refs/heads/${branch}`;
    return git(this.bare(), 'rev-parse', '--verify', '--quiet', ref).catch(
      () => undefined,
    );
  }

  async merge(
    number: number,
    method: 'merge' | 'squash' | 'rebase' = 'merge',
  ): Promise<string | undefined> {
    const pull = this.pulls[number - 1];
    const head = await this.headOf(pull);
    const { base, title } = pull;
    const merging = { method, base, head, title };
    const merged = await mergeIn(this.bare(), merging, true);
    if (merged) {
      Object.assign(pull, { merged, sha: head, state: 'closed' });
    }
    return merged;
  }

  /** @param path - its parts below the repository */
  async answer(
    method: string | undefined,
    path: string[],
    asked: unknown,
    body: string,
  ): Promise<Answer> {
    const [kind, id] = path;
    const pull = this.pulls[Number(id) - 1];
    if (id !== undefined && !pull) {
      return refuse(404, 'Not Found');
    }
    switch (`${method} ${kind} ${path.length}`) {
      case 'GET pulls 1':
        return this.#list(listQuery.parse(asked));
      case 'POST pulls 1':
        return this.#create(createSchema.parse(JSON.parse(body)));
      case 'GET pulls 2':
        return ok(await this.whole(pull));
      case 'PATCH pulls 2':
        return this.#update(pull, updateSchema.parse(JSON.parse(body)));
      case 'GET issues 3':
        pageQuery.parse(asked);
        return ok(pull.comments);
      case 'POST issues 3':
        return this.#comment(pull, commentSchema.parse(JSON.parse(body)).body);
      default:
        return refuse(404, 'Not Found');
    }
  }

  async #update(
    pull: StoredPull,
    { state, ...texts }: UpdatePull,
  ): Promise<Answer> {
    Object.assign(pull, texts);
    if (state === 'closed' && pull.state === 'open') {
      pull.sha = await this.headOf(pull);
      pull.state = state;
    }
    return ok(await this.whole(pull));
  }

  #comment({ comments }: StoredPull, body: string): Answer {
    const comment = { id: comments.length + 1, body } satisfies Comment;
    comments.push(comment);
    return { status: 201, body: comment };
  }

  async #list({
    state = 'open',
    head,
    base,
    ...page
  }: ListPulls): Promise<Answer> {
    const found = this.pulls.filter(
      pull =>
        (state === 'all' || pull.state === state) &&
        (!head || head === `${OWNER}:${pull.head}`) &&
        (!base || base === pull.base),
    );
    const listed: ListedPull[] = [];
    for (const pull of pageOf(found.reverse(), page)) {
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
    return { status: 201, body: await this.whole(pull) };
  }

  async #shown(
    pull: StoredPull,
  ): Promise<ListedPull & Pick<StoredPull, 'state'>> {
    const sha = await this.headOf(pull);
    const baseSha = (await this.head(pull.base)) ?? '';
    // As it is at one moment: it may be merged meanwhile.
    const { number, head, base, title, body, state, draft } = pull;
    return {
      id: 1000 + number,
      node_id: `PR_${number}`,
      ...{ number, title, body, state, draft },
      html_url: `${this.repository.pageUrl}/pull/${number}`,
      merged_at: pull.merged ? '2026-01-02T03:04:05Z' : null,
      // While it is open this is a commit that was made to try it.
      merge_commit_sha: pull.merged ?? 'f'.repeat(40),
      head: { label: `${OWNER}:${head}`, ref: head, sha },
      base: { label: `${OWNER}:${base}`, ref: base, sha: baseSha },
    };
  }

  protected async whole(pull: StoredPull): Promise<Pull> {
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
    const head = await this.headOf(pull);
    const merging = { method: 'merge' as const, base, head, title };
    if (!(await mergeIn(this.bare(), merging, false))) {
      return { mergeable: false, mergeable_state: 'dirty' };
    }
    return {
      mergeable: true,
      mergeable_state: pull.draft ? 'draft' : this.mergeableState ?? 'clean',
    };
  }

  async headOf({ state, head, sha }: StoredPull): Promise<string> {
    return (state === 'open' && (await this.head(head))) || sha;
  }
}
