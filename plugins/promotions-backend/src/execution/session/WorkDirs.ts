import {
  mkdir,
  readdir,
  readFile,
  rm,
  stat,
  writeFile,
} from 'node:fs/promises';
import { join } from 'node:path';
import { WorkRef } from '../../database/Store';
import { SecretPaths } from '../secrets/SecretPaths';
import { Work } from '../../engine/work/work';

/**
 * The local working directory of a promotion or task.
 *
 * A marker file next to the directory lists the step attempts that built it.
 * The marker is removed before the directory changes and written afterwards.
 * After a crash, a failed attempt or progress on another replica, it is missing
 * or outdated, and the directory is rebuilt.
 */
export class WorkDir {
  readonly path: string;
  /**
   * Stored in the second line of the marker, because it describes these files.
   */
  secretPaths = new SecretPaths();
  readonly #markerPath: string;
  /** Cached content of the marker file. */
  #cachedMarker?: string;
  /** The last result of {@link identity}. */
  #lastIdentity?: string;

  /**
   * @param base - absolute path, used only for this process's working
   * directories
   */
  constructor(base: string, name: string) {
    if (!/^[\w-]+(\.\d+)?$/.test(name)) {
      throw new Error(`Invalid directory name '${name}'`);
    }
    this.path = join(base, name);
    this.#markerPath = `${this.path}.json`;
  }

  /** Whether the directory exists and was built by exactly these attempts. */
  async isBuiltBy(attempts: string[]): Promise<boolean> {
    const before = this.#lastIdentity;
    if ((await this.identity()) !== before) {
      // The cached marker belongs to a directory that was replaced.
      this.#cachedMarker = undefined;
    }
    this.#cachedMarker ??= await readFile(this.#markerPath, 'utf8').catch(
      () => undefined,
    );
    // A marker that was truncated by a crash has no final line break.
    const [built, secrets, end] = this.#cachedMarker?.split('\n') ?? [];
    if (
      this.#lastIdentity === undefined ||
      built !== JSON.stringify(attempts) ||
      end !== ''
    ) {
      return false;
    }
    this.secretPaths = new SecretPaths(JSON.parse(secrets));
    return true;
  }

  /**
   * Returns an ID that changes when the directory is recreated, or undefined if
   * it does not exist.
   */
  async identity(): Promise<string | undefined> {
    try {
      const found = await stat(this.path);
      this.#lastIdentity = found.isDirectory()
        ? [found.dev, found.ino, found.birthtimeMs].join(':')
        : undefined;
    } catch {
      this.#lastIdentity = undefined;
    }
    return this.#lastIdentity;
  }

  /** The last result of {@link identity}. */
  get lastIdentity(): string | undefined {
    return this.#lastIdentity;
  }

  /** Marks the contents as unknown until `markBuilt` is called. */
  async invalidate(): Promise<void> {
    this.#cachedMarker = undefined;
    await rm(this.#markerPath, { force: true });
  }

  async markBuilt(attempts: string[]): Promise<void> {
    const marker = [attempts, this.secretPaths]
      .map(line => `${JSON.stringify(line)}\n`)
      .join('');
    await writeFile(this.#markerPath, marker, { mode: 0o600 });
    this.#cachedMarker = marker;
  }

  /** Creates or empties the directory. */
  async clear(): Promise<void> {
    await this.remove();
    this.secretPaths = new SecretPaths();
    await mkdir(this.path, { recursive: true, mode: 0o700 });
  }

  async remove(): Promise<void> {
    await this.invalidate();
    await rm(this.path, { recursive: true, force: true, maxRetries: 3 });
  }
}

/**
 * The working directories of a promotion or task: one per target, and one for
 * steps without a target.
 */
export class WorkDirs {
  readonly #byTarget = new Map<string | undefined, WorkDir>();

  constructor(base: string, { ref, steps }: Pick<Work, 'ref' | 'steps'>) {
    this.#byTarget.set(undefined, new WorkDir(base, ref.id));
    // Use numbers, because target names are not valid directory names on every
    // system.
    for (const { target } of steps) {
      if (!this.#byTarget.has(target)) {
        const name = `${ref.id}.${this.#byTarget.size}`;
        this.#byTarget.set(target, new WorkDir(base, name));
      }
    }
  }

  of(step: { target?: string }): WorkDir {
    const found = this.#byTarget.get(step.target);
    if (!found) {
      throw new Error(`No working directory for target ${step.target}`);
    }
    return found;
  }

  async remove(): Promise<void> {
    for (const directory of this.#byTarget.values()) {
      await directory.remove();
    }
  }
}

/**
 * Matches entries named after a promotion or task ID. Others are never removed.
 */
const ENTRY_PATTERN = /^([0-9A-Z]{26})(\.\d+)?(\.json)?$/;

/**
 * Removes the working directories of work that ended on another replica or just
 * before a crash.
 *
 * @param isOpen - whether the promotion or task may still need its directory
 * @throws the first error of a removal, after trying all directories
 */
export async function sweepWorkDirs(
  base: string,
  isOpen: (id: WorkRef['id']) => Promise<boolean>,
): Promise<void> {
  const entries = await readdir(base).catch(() => []);
  const names = new Map<string, Set<string>>();
  for (const entry of entries) {
    const [, id, part = ''] = ENTRY_PATTERN.exec(entry) ?? [];
    if (id) {
      names.set(id, (names.get(id) ?? new Set()).add(`${id}${part}`));
    }
  }
  const errors: unknown[] = [];
  for (const [id, directories] of names) {
    if (!(await isOpen(id))) {
      for (const name of directories) {
        await new WorkDir(base, name)
          .remove()
          .catch(error => errors.push(error));
      }
    }
  }
  if (errors.length > 0) {
    throw errors[0];
  }
}
