import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { branchHead, commitIn } from './bareRepository';
import { git } from './git';
import { GitServer, GitServerOptions } from './GitServer';

const DEVELOPER = { name: 'Dev', email: 'dev@example.com' };

/** Environment variables that make git commit as the developer. */
export const DEVELOPER_IDENTITY = {
  GIT_AUTHOR_NAME: DEVELOPER.name,
  GIT_AUTHOR_EMAIL: DEVELOPER.email,
  GIT_COMMITTER_NAME: DEVELOPER.name,
  GIT_COMMITTER_EMAIL: DEVELOPER.email,
};

/**
 * A real repository on a real git server. A commit takes one git process, so
 * prefer it to `Remote` unless the test needs a working tree.
 */
export class BareRemote {
  readonly repo = 'deploy';
  /** Committer date of the developer's commits. Defaults to now. */
  committedAt?: string;
  protected lastCommit?: string;

  constructor(
    readonly dir: string,
    readonly server: GitServer,
  ) {}

  /** Starts a server whose repository has one commit, with a README and the files. */
  static async start<T extends BareRemote>(
    this: new (dir: string, server: GitServer) => T,
    options: Partial<GitServerOptions> = {},
    files: Record<string, string> = {},
  ): Promise<T> {
    const dir = await mkdtemp(join(tmpdir(), 'promotions-git-'));
    const server = new GitServer({ root: join(dir, 'served'), ...options });
    await server.start();
    const remote = new this(dir, server);
    await remote.initialize();
    await remote.commit('Begin', { 'README.md': 'Deployments\n', ...files });
    return remote;
  }

  protected async initialize(): Promise<void> {
    await this.server.repositories.create(this.repo);
  }

  async stop(): Promise<void> {
    await this.server.stop();
    await rm(this.dir, { recursive: true, force: true, maxRetries: 5 });
  }

  get url(): string {
    return this.server.cloneUrl(this.repo);
  }

  protected get bareDir(): string {
    return this.server.repositories.directory(this.repo);
  }

  workDir(name = 'work'): string {
    return join(this.dir, name);
  }

  /**
   * Commits as the developer, and returns the hash. A new branch starts at the
   * developer's last commit.
   */
  commit(
    message: string,
    files: Record<string, string>,
    branch = 'main',
  ): Promise<string> {
    return this.#import({ message, files, branch });
  }

  /** Like `commit`, with a second parent. */
  merge(
    message: string,
    files: Record<string, string>,
    branch: string,
    merged: string,
  ): Promise<string> {
    return this.#import({ message, files, branch, merged });
  }

  /** Tags the developer's last commit. */
  async tag(name: string, ...options: string[]): Promise<void> {
    await this.served('tag', ...options, name, this.lastCommit!);
  }

  /** Runs git in the served repository. */
  async served(...args: string[]): Promise<string> {
    const call = { cwd: this.bareDir, env: DEVELOPER_IDENTITY };
    return (await git(args, call)).trim();
  }

  /** Commit subjects of a branch, newest first. */
  async subjects(branch = 'main'): Promise<string[]> {
    return (await this.served('log', '--format=%s', branch)).split('\n');
  }

  /** Reads a file from a branch. */
  file(path: string, branch = 'main'): Promise<string> {
    return this.served('show', `${branch}:${path}`);
  }

  async #import(commit: Parameters<typeof commitIn>[1]): Promise<string> {
    const { bareDir, lastCommit, committedAt } = this;
    this.lastCommit = await commitIn(bareDir, {
      ...commit,
      base:
        lastCommit &&
        ((await branchHead(bareDir, commit.branch)) ?? lastCommit),
      author: DEVELOPER,
      date: committedAt ? new Date(committedAt) : undefined,
    });
    return this.lastCommit;
  }
}
