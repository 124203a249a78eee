import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { root } from './root.mjs';
import { hashOf } from './stamps.mjs';

const MANUAL = /^(docs\/|mkdocs\.yml$)|\.md$/;

/** A short hash of all files in a checkout that git does not ignore, except the manual. */
export function hashCode(folder = root) {
  const files = execFileSync(
    'git',
    ['ls-files', '-z', '--cached', '--others', '--exclude-standard'],
    { cwd: folder, encoding: 'utf8', maxBuffer: Infinity },
  )
    .split('\0')
    .filter(file => file && !MANUAL.test(file))
    .sort();
  return hashOf(files.map(file => join(folder, file))).slice(0, 12);
}

/**
 * Stores the results of the release stages, so that an interrupted suite can
 * continue. They count until anything but the manual changes.
 */
export class ReleaseProgress {
  #folder;
  #file;
  #code;
  /** Results by the name of their stage. Null for a stage that has not ended. */
  #stages = {};

  constructor(folder = root) {
    this.#folder = folder;
    this.#file = join(folder, '.test-results/release-progress.json');
    this.#code = hashCode(folder);
    if (existsSync(this.#file)) {
      const { code, stages } = JSON.parse(readFileSync(this.#file, 'utf8'));
      this.#stages = code === this.#code ? stages : {};
    }
  }

  /**
   * Runs a stage, unless it has passed on this code. If it has failed or was
   * interrupted, it gets its `resumeArguments`.
   *
   * @param run - runs a stage, and returns its result
   */
  async continueWith(stage, run) {
    const { name, command, resumeArguments = [] } = stage;
    const earlier = this.#stages[name];
    if (earlier?.failed === 0) {
      const file = relative(this.#folder, this.#file);
      console.log(`Passed on this code. To repeat it, delete ${file}.`);
      return earlier;
    }
    const more = earlier === undefined ? [] : resumeArguments;
    this.#save(name, null);
    const result = await run({ ...stage, command: [...command, ...more] });
    // The stage may have run on either version of a file that was edited meanwhile.
    if (hashCode(this.#folder) === this.#code) {
      const { passed, failed, seconds } = result;
      this.#save(name, { name, passed, failed, seconds });
    }
    return result;
  }

  #save(name, result) {
    this.#stages[name] = result;
    mkdirSync(dirname(this.#file), { recursive: true });
    const stored = { code: this.#code, stages: this.#stages };
    writeFileSync(this.#file, JSON.stringify(stored, null, 2));
  }
}
