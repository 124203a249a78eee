import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { BareRemote, DEVELOPER_IDENTITY } from './BareRemote';
import { git, isolatedEnvironment } from './git';

/**
 * A developer's git environment, isolated from this machine's configuration.
 */
export const developerEnvironment = {
  ...isolatedEnvironment(),
  NODE_ENV: process.env.NODE_ENV,
  ...DEVELOPER_IDENTITY,
};

/** A served repository with a developer's clone of it. */
export class Remote extends BareRemote {
  protected async initialize(): Promise<void> {
    await super.initialize();
    await mkdir(this.cloneDir);
    await this.git('init', '--quiet', '--initial-branch=main');
  }

  /**
   * Directory of the developer's clone, which pushes directly to the bare
   * repository.
   */
  get cloneDir(): string {
    return join(this.dir, 'person');
  }

  async git(...args: string[]): Promise<string> {
    const stdout = await git(args, {
      cwd: this.cloneDir,
      env: {
        ...DEVELOPER_IDENTITY,
        ...(this.committedAt && { GIT_COMMITTER_DATE: this.committedAt }),
      },
    });
    return stdout.trim();
  }

  /** Commits all changes in the clone, pushes them, and returns the hash. */
  async commit(
    message: string,
    files: Record<string, string>,
    branch = 'main',
  ): Promise<string> {
    const bare = this.bareDir;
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
    this.lastCommit = await this.git('rev-parse', 'HEAD');
    return this.lastCommit;
  }
}
