import {
  ProgramResult,
  safePath,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  CommitReader,
  parseJson,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { existsSync } from 'node:fs';
import {
  lstat,
  mkdir,
  readdir,
  readFile,
  rename,
  rm,
  writeFile,
} from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { commitReader } from './commitReader';
import { git, GitCall, gitOutput } from './Git';
import { contains, hasCommit } from './history';
import { initRepository } from './initRepository';
import { readRef } from './refs';

const stateSchema = z.object({
  /** Idempotency key of the step that created the clone. */
  key: z.string(),
  url: z.string(),
  /** Empty for a checkout of a commit or tag. */
  branch: z.string(),
  /** The cloned commit. Set once the checkout is complete. */
  base: z.string().optional(),
  /** The branch did not exist, and the base is its empty first commit. */
  created: z.boolean().optional(),
  /** `git-clear` has deleted all files. */
  cleared: z.boolean().optional(),
  /** `git-clear` has deleted the files of one path. */
  clearedPath: z.boolean().optional(),
  /** Commits created on top of the base, oldest first. */
  commits: z.array(z.string()).default([]),
  /** A commit, its parent, and the files that it adds or modifies. */
  lastCommit: z
    .object({
      hash: z.string(),
      parent: z.string(),
      paths: z.array(z.string()),
    })
    .optional(),
  /**
   * For each step that had nothing to commit, by idempotency key: the number of
   * commits before it.
   */
  emptySteps: z.record(z.string(), z.number()).default({}),
  /**
   * The clone was recreated after a crash, so the branch may already contain
   * commits of this promotion.
   */
  rebuilt: z.boolean(),
  /** Object hash algorithm. */
  format: z.enum(['sha1', 'sha256']).default('sha1'),
  /** File system capabilities detected by git. */
  fileSystem: z
    .array(z.string().regex(/^(filemode|symlinks|ignorecase) = (true|false)$/))
    .default([`filemode = ${process.platform !== 'win32'}`]),
});

type State = z.infer<typeof stateSchema>;

/** The state that is known before cloning. */
export type NewState = Omit<
  z.input<typeof stateSchema>,
  'base' | 'branch' | 'commits' | 'emptySteps' | 'fileSystem'
>;

const STATE_FILE = 'promotions.json';

// Rewritten before each use, so that changes made by a step never take effect.
const configOf = ({ format, fileSystem }: State) => `[core]
\trepositoryformatversion = 1
\tbare = false
${fileSystem.map(line => `\t${line}\n`).join('')}[extensions]
\tobjectFormat = ${format}
`;

// Disables content conversion, so that files are checked out and committed byte
// for byte.
const ATTRIBUTES = '* -text -ident !working-tree-encoding\n';

const FORBIDDEN_FILES = [
  'commondir',
  'config.worktree',
  'info/grafts',
  'objects/info/alternates',
  'objects/info/http-alternates',
  'worktrees',
];

/**
 * A clone in the working directory of a promotion. Used by one worker at a
 * time, and safe against a crash at any point.
 */
export class WorkRepository {
  private constructor(
    readonly directory: string,
    private readonly options: { signal?: AbortSignal },
    private state: State,
  ) {}

  /**
   * Creates an empty repository, removing leftovers of an earlier attempt of
   * the same step.
   *
   * @throws TerminalError if the directory contains other files.
   */
  static async create(
    location: { workDir: string; path: string },
    initialState: NewState,
    options: { signal?: AbortSignal },
  ): Promise<WorkRepository> {
    const state = stateSchema.parse({ ...initialState, branch: '' });
    const directory = await safePath(location.workDir, location.path);
    await clear(directory, location.path, state.key);
    await mkdir(join(directory, '.git'), { recursive: true });
    const repository = new WorkRepository(directory, options, state);
    // Save the state first, so that a retry recognizes the directory as its
    // own.
    await repository.saveState();
    const fileSystem = await initRepository(repository.gitDirectory);
    repository.state = { ...state, fileSystem };
    await repository.sanitize();
    return repository;
  }

  /**
   * Opens a clone created by an earlier step.
   *
   * @throws TerminalError if there is none.
   */
  static async open(
    location: { workDir: string; path: string },
    options: { signal?: AbortSignal },
  ): Promise<WorkRepository> {
    const directory = await safePath(location.workDir, location.path);
    const state = await readState(directory);
    if (!state?.base) {
      throw new TerminalError(
        `No clone found at "${location.path}". Add a git-clone step with this path before this step.`,
      );
    }
    const repository = new WorkRepository(directory, options, state);
    await repository.sanitize();
    return repository;
  }

  get url(): string {
    return this.state.url;
  }

  get branch(): string {
    return this.state.branch;
  }

  get isDetached(): boolean {
    return this.state.branch === '';
  }

  get isNewBranch(): boolean {
    return this.state.created === true;
  }

  get isCleared(): boolean {
    return this.state.cleared === true;
  }

  /** Whether `git-clear` has run, for all files or for one path. */
  get isRendered(): boolean {
    return this.isCleared || this.state.clearedPath === true;
  }

  get rebuilt(): boolean {
    return this.state.rebuilt;
  }

  /** The commit that was checked out by the clone. */
  get base(): string {
    return this.state.base ?? '';
  }

  get format(): State['format'] {
    return this.state.format;
  }

  get gitDirectory(): string {
    return join(this.directory, '.git');
  }

  get isShallow(): boolean {
    return existsSync(join(this.gitDirectory, 'shallow'));
  }

  /** The recorded commits between the base and the head. */
  get commits(): string[] {
    return this.state.commits;
  }

  get emptySteps(): State['emptySteps'] {
    return this.state.emptySteps;
  }

  /** Idempotency key of the step that created the clone. */
  get clonedBy(): string {
    return this.state.key;
  }

  async checkedOut(
    found: Required<Pick<State, 'base' | 'branch' | 'rebuilt'>> &
      Pick<State, 'created'>,
  ): Promise<void> {
    this.state = { ...this.state, ...found };
    await this.saveState();
  }

  async markCleared(extent: 'cleared' | 'clearedPath'): Promise<void> {
    this.state = { ...this.state, [extent]: true };
    await this.saveState();
  }

  /** Records a new commit. This is only an optimization for the push. */
  async committed(
    hash: string,
    parent: string,
    paths: string[],
  ): Promise<void> {
    const { commits, base } = this.state;
    if (parent === (commits[commits.length - 1] ?? base)) {
      const lastCommit = { hash, parent, paths };
      this.state = { ...this.state, commits: [...commits, hash], lastCommit };
      await this.saveState();
    }
  }

  /** Reads the commits. The paths of the last one need no git process. */
  reader(): CommitReader {
    const reader = commitReader({ cwd: this.directory, ...this.options });
    const { lastCommit: last } = this.state;
    let cached: { key: string; files: ReturnType<CommitReader['read']> };
    return {
      // The checks before a push usually read the same files one after another.
      read(commits, paths) {
        const key = JSON.stringify([commits, [...paths].sort()]);
        if (cached?.key !== key) {
          cached = { key, files: reader.read(commits, paths) };
        }
        return cached.files;
      },
      changedPaths: async (from, to) =>
        last?.parent === from && last.hash === to
          ? last.paths
          : reader.changedPaths(from, to),
    };
  }

  /** Records a step that reported the current head instead of a new commit. */
  async committedNothing(step: string): Promise<void> {
    const emptySteps = { ...this.emptySteps, [step]: this.commits.length };
    this.state = { ...this.state, emptySteps };
    await this.saveState();
  }

  /** Moves the clone to rebased commits. Preserves uncommitted changes. */
  async rebased(base: string, commits: string[]): Promise<void> {
    await this.git(['reset', '--quiet', '--keep', commits[commits.length - 1]]);
    this.state = { ...this.state, base, commits };
    await this.saveState();
  }

  /** Whether the recorded commits are all that the clone adds to its base. */
  async hasOnlyRecordedCommits(): Promise<boolean> {
    const { commits, rebuilt } = this.state;
    return !rebuilt && (await this.head()) === commits[commits.length - 1];
  }

  git(args: string[], call: Partial<GitCall> = {}): Promise<ProgramResult> {
    return git(args, { ...this.call, ...call });
  }

  output(args: string[], call: Partial<GitCall> = {}): Promise<string> {
    return gitOutput(args, { ...this.call, ...call });
  }

  head(): Promise<string> {
    return this.resolve('HEAD');
  }

  /** Resolves a ref to a commit hash. */
  async resolve(ref: string): Promise<string> {
    return (
      (await readRef(this.gitDirectory, ref)) ??
      this.output(['rev-parse', '--verify', ref])
    );
  }

  /** Whether `ancestor` is reachable from `commit`. */
  contains(commit: string, ancestor: string): Promise<boolean> {
    return contains(commit, ancestor, this.call);
  }

  hasCommit(name: string): Promise<boolean> {
    return hasCommit(name, this.call);
  }

  private get call(): GitCall {
    return { cwd: this.directory, ...this.options };
  }

  /**
   * Resets the git configuration and removes locks left by a killed process.
   */
  private async sanitize(): Promise<void> {
    await writeFile(join(this.gitDirectory, 'config'), configOf(this.state));
    await mkdir(join(this.gitDirectory, 'info'), { recursive: true });
    await writeFile(join(this.gitDirectory, 'info/attributes'), ATTRIBUTES);
    for (const name of FORBIDDEN_FILES) {
      await remove(join(this.gitDirectory, name));
    }
    await removeLocks(this.gitDirectory);
    await removeLocks(join(this.gitDirectory, 'refs'), true);
  }

  private async saveState(): Promise<void> {
    const file = join(this.gitDirectory, STATE_FILE);
    await writeFile(`${file}.new`, JSON.stringify(this.state));
    await rename(`${file}.new`, file);
  }
}

async function readState(directory: string): Promise<State | undefined> {
  const gitDirectory = join(directory, '.git');
  const stat = await lstat(gitDirectory).catch(() => undefined);
  if (!stat?.isDirectory()) {
    return undefined;
  }
  const text = await readFile(join(gitDirectory, STATE_FILE), 'utf8').catch(
    () => '{}',
  );
  return stateSchema.safeParse(parseJson(text)).data;
}

async function clear(
  directory: string,
  path: string,
  key: string,
): Promise<void> {
  const entries = await readdir(directory).catch(() => []);
  if (entries.length === 0) {
    return;
  }
  // A clone that was killed before saving its state leaves only an empty .git.
  const isOwnLeftover =
    entries.length === 1 &&
    entries[0] === '.git' &&
    (await readdir(join(directory, '.git')).catch(() => ['?'])).every(name =>
      name.startsWith(STATE_FILE),
    );
  if (!isOwnLeftover && (await readState(directory))?.key !== key) {
    throw new TerminalError(
      `Directory "${path}" is not empty. Use a separate path for git-clone.`,
    );
  }
  for (const entry of entries) {
    await remove(join(directory, entry));
  }
}

async function removeLocks(directory: string, deep = false): Promise<void> {
  const entries = await readdir(directory, {
    withFileTypes: true,
    recursive: deep,
  });
  for (const entry of entries) {
    if (entry.isFile() && entry.name.endsWith('.lock')) {
      await remove(join(entry.parentPath, entry.name));
    }
  }
}

function remove(path: string): Promise<void> {
  return rm(path, { recursive: true, force: true, maxRetries: 3 });
}
