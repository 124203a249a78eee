import { until } from '@promotions/testkit/engine';
import { SimulatedForge } from '@promotions/testkit/forges';
import { commitIn, git } from '@promotions/testkit/git';
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { TestGitea } from './TestGitea';

/** A private repository of `acme` on a real Gitea, as `admin` uses it. */
export class TestRepository implements SimulatedForge {
  /** Injects faults between the module and Gitea. */
  intercept: SimulatedForge['intercept'] = () => undefined;

  private constructor(
    private readonly gitea: TestGitea,
    readonly name: string,
    private readonly clone: string,
  ) {}

  /** @param branches - files by branch. All start from `main`, which is first. */
  static async create(
    gitea: TestGitea,
    name: string,
    branches: Record<string, Record<string, string>>,
  ): Promise<TestRepository> {
    const clone = await mkdtemp(join(gitea.folder, 'clone-'));
    await git(['init', '--quiet', '--bare', '--template=', '-b', 'main'], {
      cwd: clone,
    });
    for (const [branch, files] of Object.entries(branches)) {
      const base = branch === 'main' ? undefined : 'main';
      await commitIn(clone, { base, branch, files, message: 'Start' });
    }
    // Unlike a push, an import from a folder starts no hook processes.
    await gitea.api('POST /repos/migrate', {
      clone_addr: clone,
      repo_owner: 'acme',
      repo_name: name,
      private: true,
    });
    return new TestRepository(gitea, name, clone);
  }

  get url(): string {
    return `${this.gitea.url}/acme/${this.name}.git`;
  }

  /** @param request - such as `GET /pulls/1` */
  api<T = unknown>(request: string, body?: object, user?: string): Promise<T> {
    const [method, path = ''] = request.split(' ');
    const full = `${method} /repos/acme/${this.name}${path}`;
    return this.gitea.api<T>(full, body, user);
  }

  /** Pushes an unsigned commit on top of the branch, or else of `main`. */
  async commit(files: Record<string, string>, branch = 'main') {
    await this.#fetch();
    const base = (await this.head(branch)) ?? 'main';
    const message = 'Change';
    const commit = await commitIn(this.clone, { base, branch, files, message });
    await this.git('push', '--quiet', this.#remote, branch);
    return commit;
  }

  async head(branch: string): Promise<string | undefined> {
    const refs = await this.git('ls-remote', this.#remote, `heads/${branch}`);
    return refs.split('\t')[0] || undefined;
  }

  async file(path: string): Promise<string> {
    await this.#fetch();
    return this.git('show', `main:${path}`);
  }

  async conflictsWithMain(branch: string): Promise<boolean> {
    await this.#fetch();
    return this.git('merge-tree', '--write-tree', 'main', branch).then(
      () => false,
      () => true,
    );
  }

  /**
   * Waits until `block_on_outdated_branch` applies, which Gitea computes after a
   * push has returned. Only a merge reveals it; the wrong head prevents one.
   */
  async waitUntilBehind(number: number): Promise<void> {
    const body = { Do: 'merge', head_commit_id: 'a'.repeat(40) };
    await until(async () => {
      const error = await this.api(`POST /pulls/${number}/merge`, body).catch(
        String,
      );
      return String(error).includes('is behind');
    });
  }

  /**
   * Gitea does not repeat a check that has failed until the next push, or until
   * the target branch is changed.
   */
  async repeatConflictCheck(number: number): Promise<void> {
    for (const base of ['release/1', 'main']) {
      await this.api(`PATCH /pulls/${number}`, { base });
    }
  }

  close(number: number) {
    return this.api(`PATCH /pulls/${number}`, { state: 'closed' });
  }

  async merge(number: number) {
    await until(
      async () =>
        (await this.api<{ mergeable: boolean }>(`GET /pulls/${number}`))
          .mergeable,
    );
    return this.api(`POST /pulls/${number}/merge`, { Do: 'merge' });
  }

  protect(rules: object) {
    return this.api('POST /branch_protections', {
      rule_name: 'main',
      ...rules,
    });
  }

  /** Reports a CI result. */
  report(commit: string, context: string, state: string, url?: string) {
    return this.api(`POST /statuses/${commit}`, {
      context,
      state,
      target_url: url,
    });
  }

  /** Runs git in the local copy. */
  async git(...args: string[]): Promise<string> {
    return (await git(args, { cwd: this.clone })).trim();
  }

  #fetch() {
    return this.git(
      'fetch',
      '--quiet',
      this.#remote,
      '+refs/heads/*:refs/heads/*',
    );
  }

  get #remote(): string {
    return this.url.replace('//', `//admin:${this.gitea.token}@`);
  }
}
