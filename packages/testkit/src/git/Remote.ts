import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { isolatedEnvironment } from './git';
import { GitServer, GitServerOptions } from './GitServer';

const run = promisify(execFile);

/**
 * A developer's git environment, isolated from this machine's configuration.
 */
export const developerEnvironment = {
  ...isolatedEnvironment(),
  NODE_ENV: process.env.NODE_ENV,
  GIT_AUTHOR_NAME: 'Dev',
  GIT_AUTHOR_EMAIL: 'dev@example.com',
  GIT_COMMITTER_NAME: 'Dev',
  GIT_COMMITTER_EMAIL: 'dev@example.com',
};

/** A real repository on a real git server, with a developer's clone of it. */
export class Remote {
  /** Committer date of the developer's commits. Defaults to now. */
  committedAt?: string;

  private constructor(
    readonly dir: string,
    readonly server: GitServer,
    readonly repo: string,
  ) {}

  static async start(
    options: Partial<GitServerOptions> = {},
    files: Record<string, string> = {},
  ): Promise<Remote> {
    const dir = await mkdtemp(join(tmpdir(), 'promotions-git-'));
    const server = new GitServer({ root: join(dir, 'served'), ...options });
    await server.start();
    await server.repositories.create('deploy');
    const remote = new Remote(dir, server, 'deploy');
    await mkdir(remote.cloneDir);
    await remote.git('init', '--quiet', '--initial-branch=main');
    await remote.commit('Begin', { 'README.md': 'Deployments\n', ...files });
    return remote;
  }

  async stop(): Promise<void> {
    await this.server.stop();
    await rm(this.dir, { recursive: true, force: true });
  }

  get url(): string {
    return this.server.cloneUrl(this.repo);
  }

  /**
   * Directory of the developer's clone, which pushes directly to the bare
   * repository.
   */
  get cloneDir(): string {
    return join(this.dir, 'person');
  }

  workDir(name = 'work'): string {
    return join(this.dir, name);
  }

  async git(...args: string[]): Promise<string> {
    const { stdout } = await run('git', args, {
      cwd: this.cloneDir,
      env: {
        ...developerEnvironment,
        ...(this.committedAt && { GIT_COMMITTER_DATE: this.committedAt }),
      },
    });
    return stdout.trim();
  }

  /** Commits and pushes as the developer, and returns the hash. */
  async commit(
    message: string,
    files: Record<string, string>,
    branch = 'main',
  ): Promise<string> {
    const bare = this.server.repositories.directory(this.repo);
    await this.git(
      'fetch',
      '--quiet',
      '--prune',
      bare,
      '+refs/heads/*:refs/remotes/served/*',
    );
    await this.git(
      'checkout',
      '--quiet',
      '--force',
      '-B',
      branch,
      `served/${branch}`,
    ).catch(() => this.git('checkout', '--quiet', '-B', branch));
    for (const [path, content] of Object.entries(files)) {
      await mkdir(dirname(join(this.cloneDir, path)), { recursive: true });
      await writeFile(join(this.cloneDir, path), content);
    }
    await this.git('add', '--all');
    await this.git('commit', '--quiet', '--allow-empty', '-m', message);
    await this.git('push', '--quiet', bare, `HEAD:refs/heads/${branch}`);
    return this.git('rev-parse', 'HEAD');
  }

  /** Runs git in the served bare repository. */
  served(...args: string[]): Promise<string> {
    return this.git(
      `--git-dir=${this.server.repositories.directory(this.repo)}`,
      ...args,
    );
  }

  /** Commit subjects of a branch, newest first. */
  async subjects(branch = 'main'): Promise<string[]> {
    return (await this.served('log', '--format=%s', branch)).split('\n');
  }

  /** Reads a file from a branch. */
  file(path: string, branch = 'main'): Promise<string> {
    return this.served('show', `${branch}:${path}`);
  }
}
