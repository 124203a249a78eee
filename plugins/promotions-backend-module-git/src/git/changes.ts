import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { lstat, readdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { WorkRepository } from './WorkRepository';

/** File mode of a submodule entry. */
const SUBMODULE = '160000';
const NEW_FILE = '100644';
/** Matches encryption filters such as git-crypt. */
const ENCRYPTION_FILTER = /crypt/;
/** Maximum number of files listed in a message. */
const MAX_LISTED_FILES = 5;

export interface ChangedFile {
  path: string;
  /** The new file mode; zeros for a deletion. */
  mode: string;
}

/** Whether the file was added or modified. */
export const isWritten = ({ mode }: ChangedFile) => !/^0+$/.test(mode);

/** The uncommitted changes of a clone. */
export interface Changes {
  files: ChangedFile[];
  /** Whether there are untracked files, which `git commit --all` would skip. */
  hasNew: boolean;
  /** Files and directories excluded by .gitignore. */
  ignored: string[];
}

/** Lists uncommitted changes by parsing `git status --porcelain=v2`. */
export async function findChanges(
  repository: WorkRepository,
): Promise<Changes> {
  const entries = await list(repository, [
    'status',
    '--porcelain=v2',
    '-z',
    '--no-renames',
    '--untracked-files=all',
    '--ignored=matching',
    // Do not descend into nested repositories.
    '--ignore-submodules=dirty',
  ]);
  const changes: Changes = { files: [], hasNew: false, ignored: [] };
  for (const entry of entries) {
    const [, kind, rest] = /^(\S) (.+)$/s.exec(entry) ?? [];
    if (kind === '!') {
      changes.ignored.push(rest);
    } else if (kind === '?') {
      changes.hasNew = true;
      // Only nested repositories are listed as directories.
      const mode = rest.endsWith('/') ? SUBMODULE : NEW_FILE;
      changes.files.push({ path: rest.replace(/\/$/, ''), mode });
    } else {
      // `.M N... <mode before> <mode staged> <mode> <hash> <hash> <path>`
      const [, mode, path] =
        /^\S+ \S+ \d+ \d+ (\d+) \S+ \S+ (.+)$/s.exec(rest) ?? [];
      changes.files.push({ mode, path });
    }
  }
  return changes;
}

/** @throws TerminalError if a change must not be committed or would be lost */
export async function checkChanges(
  repository: WorkRepository,
  changes: ChangedFile[],
): Promise<void> {
  const inner = changes.find(({ mode }) => mode === SUBMODULE);
  if (inner) {
    throw new TerminalError(
      `"${inner.path}" is a nested repository. Give each git-clone its own path, outside the other clones.`,
    );
  }
  await checkSubmodules(repository);
  await checkFilters(repository, changes.filter(isWritten));
}

/**
 * Git silently ignores files written into the directory of an uninitialized
 * submodule.
 */
async function checkSubmodules(repository: WorkRepository): Promise<void> {
  const { directory } = repository;
  if (!(await exists(join(directory, '.gitmodules')))) {
    return;
  }
  const entries = await list(repository, ['ls-files', '--stage', '-z']);
  for (const entry of entries.filter(each => each.startsWith(SUBMODULE))) {
    const path = entry.slice(entry.indexOf('\t') + 1);
    const files: string[] = await readdir(join(directory, path)).catch(
      () => [],
    );
    if (files.length > 0 && !files.includes('.git')) {
      throw new TerminalError(
        `"${path}" is a submodule. Clone its repository and change "${files[0]}" there.`,
      );
    }
  }
}

/**
 * Filters are never run, so files that need encryption would be committed in
 * plain text.
 */
async function checkFilters(
  repository: WorkRepository,
  changes: ChangedFile[],
): Promise<void> {
  if (!(await hasAttributes(repository.directory, changes))) {
    return;
  }
  const fields = await list(
    repository,
    ['check-attr', '-z', '--stdin', 'filter'],
    changes.map(({ path }) => `${path}\0`).join(''),
  );
  // Each record is the path, `filter` and its value.
  for (let index = 0; index < fields.length; index += 3) {
    const [path, , filter] = fields.slice(index, index + 3);
    if (ENCRYPTION_FILTER.test(filter)) {
      throw new TerminalError(
        `"${path}" would not be encrypted: .gitattributes sets the filter "${filter}", and filters are not run. Write to a file without this filter.`,
      );
    }
  }
}

/** Whether any parent directory of the files has a .gitattributes. */
async function hasAttributes(
  directory: string,
  changes: ChangedFile[],
): Promise<boolean> {
  const folders = new Set(['.']);
  for (const { path } of changes) {
    for (let at = dirname(path); !folders.has(at); at = dirname(at)) {
      folders.add(at);
    }
  }
  const found = await Promise.all(
    [...folders].map(at => exists(join(directory, at, '.gitattributes'))),
  );
  return found.includes(true);
}

/**
 * Returns a message that lists the written files excluded by .gitignore, if
 * any.
 */
export async function describeIgnored(
  { directory }: WorkRepository,
  { ignored }: Changes,
): Promise<string | undefined> {
  const named: string[] = [];
  for (const path of ignored) {
    // Nested clones are not meant to be committed.
    if (!(await exists(join(directory, path, '.git')))) {
      named.push(`"${path}"`);
    }
  }
  const more = named.length - MAX_LISTED_FILES;
  return named.length > 0
    ? `Not committed, excluded by .gitignore: ${named
        .slice(0, MAX_LISTED_FILES)
        .join(', ')}${more > 0 ? ` and ${more} more` : ''}.`
    : undefined;
}

async function list(
  repository: WorkRepository,
  args: string[],
  input?: string,
): Promise<string[]> {
  const { stdout } = await repository.git(args, { input });
  return stdout.split('\0').slice(0, -1);
}

function exists(path: string): Promise<boolean> {
  return lstat(path).then(
    () => true,
    () => false,
  );
}
