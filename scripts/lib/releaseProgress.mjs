import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { root } from './root.mjs';
import { hashSources } from './stamps.mjs';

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
    this.#code = hashSources(folder);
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
    if (hashSources(this.#folder) !== this.#code) {
      const lines = [
        'The code has changed since the suite started, so this result does not count. Run the suite again.',
      ];
      return { ...result, failed: Math.max(1, result.failed), lines };
    }
    const { passed, failed, seconds } = result;
    this.#save(name, { name, passed, failed, seconds });
    return result;
  }

  #save(name, result) {
    this.#stages[name] = result;
    mkdirSync(dirname(this.#file), { recursive: true });
    const stored = { code: this.#code, stages: this.#stages };
    writeFileSync(this.#file, JSON.stringify(stored, null, 2));
  }
}
