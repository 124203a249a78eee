import { git, GitServer } from '@promotions/testkit/git';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const REPOSITORY = 'deploy';
const IDENTITY = {
  GIT_COMMITTER_NAME: 'Dev',
  GIT_COMMITTER_EMAIL: 'dev@example.com',
};

const data = (text: string) => `data ${Buffer.byteLength(text)}\n${text}`;

/**
 * A served repository for tests that need many commits and no working tree. A
 * commit takes one git process, where `Remote` takes about ten.
 */
export class BareRemote {
  /** Committer date of the next commits. Defaults to now. */
  committedAt?: string;
  #lastCommit = '';

  private constructor(
    readonly dir: string,
    private readonly server: GitServer,
  ) {}

  static async start(): Promise<BareRemote> {
    const dir = await mkdtemp(join(tmpdir(), 'promotions-git-'));
    const server = new GitServer({ root: join(dir, 'served') });
    await server.start();
    await server.repositories.create(REPOSITORY);
    const remote = new BareRemote(dir, server);
    await remote.commit('Begin', { 'README.md': 'Deployments\n' });
    return remote;
  }

  async stop(): Promise<void> {
    await this.server.stop();
    await rm(this.dir, { recursive: true, force: true });
  }

  get url(): string {
    return this.server.cloneUrl(REPOSITORY);
  }

  /**
   * Adds a commit and returns its hash. A new branch starts at the last commit.
   *
   * @param merged - second parent
   */
  async commit(
    message: string,
    files: Record<string, string>,
    branch = 'main',
    merged?: string,
  ): Promise<string> {
    const parent =
      (await this.server.repositories.resolve(REPOSITORY, branch)) ??
      this.#lastCommit;
    const time = this.committedAt ? Date.parse(this.committedAt) : Date.now();
    const commands = [
      `commit refs/heads/${branch}`,
      'mark :1',
      `committer Dev <dev@example.com> ${Math.floor(time / 1000)} +0000`,
      data(`${message}\n`),
      ...(parent ? [`from ${parent}`] : []),
      ...(merged ? [`merge ${merged}`] : []),
      ...Object.entries(files).map(
        ([path, content]) => `M 100644 inline ${path}\n${data(content)}`,
      ),
      '',
      'get-mark :1\n',
    ];
    // Without the limit, a second process would unpack the objects.
    this.#lastCommit = await this.#git(
      ['-c', 'fastimport.unpackLimit=0', 'fast-import', '--quiet'],
      commands.join('\n'),
    );
    return this.#lastCommit;
  }

  /** Tags the last commit. */
  async tag(name: string, ...options: string[]): Promise<void> {
    await this.served('tag', ...options, name, this.#lastCommit);
  }

  /** Runs git in the repository. */
  served(...args: string[]): Promise<string> {
    return this.#git(args);
  }

  async #git(args: string[], input?: string): Promise<string> {
    const cwd = this.server.repositories.directory(REPOSITORY);
    return (await git(args, { cwd, input, env: IDENTITY })).trim();
  }
}
