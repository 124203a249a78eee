// @ts-check
const { Worker } = require('jest-worker');
const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { join } = require('node:path');
const { createProgress } = require('./progress');
const { isIntegrationFile, isOmitted, selectedSuite } = require('./suites');

/** @typedef {import('@jest/test-result').Test} Test */
/** @typedef {import('@jest/test-result').TestResult} TestResult */

/** A new worker needs as long to load and warm up as to run this many unit test files. */
const FILES_PER_EXTRA_WORKER = 50;

/**
 * A Jest runner whose workers load each module once, instead of once per test
 * file. Loading Backstage takes seconds, which is more than most files take to run.
 */
module.exports = class SharedModulesRunner {
  /** @param {import('@jest/types').Config.GlobalConfig} globalConfig */
  constructor(globalConfig) {
    this.globalConfig = globalConfig;
  }

  /**
   * @param {Test[]} tests
   * @param {{ isInterrupted(): boolean }} watcher
   * @param {(test: Test) => Promise<void>} onStart
   * @param {(test: Test, result: TestResult) => Promise<void>} onResult
   * @param {(test: Test, error: unknown) => Promise<void>} onFailure
   */
  async runTests(tests, watcher, onStart, onResult, onFailure) {
    const { globalConfig } = this;
    const suite = selectedSuite();
    const queue = tests
      .filter(({ path }) => !isOmitted(path))
      .filter(test =>
        suite === 'unit'
          ? !isIntegrationFile(test.path)
          : platformOf(test) === 'node' || isIntegrationFile(test.path),
      );
    // Without cached durations Jest sorts by file size, which starts these last.
    queue.sort((a, b) => Number(tendsToBeSlow(b)) - Number(tendsToBeSlow(a)));

    const countFile = createProgress(queue.length);
    const restoreTmpdir = suite === 'unit' ? useLinkedTmpdir() : undefined;

    // A worker has either browser globals or none, so it serves one platform.
    const runPlatform = async (/** @type {unknown} */ platform) => {
      const next = () => {
        const index = queue.findIndex(test => platformOf(test) === platform);
        return index < 0 || watcher.isInterrupted()
          ? undefined
          : queue.splice(index, 1)[0];
      };
      /** @type {ReturnType<typeof startWorker> | undefined} */
      let worker;
      for (let test = next(); test; test = next()) {
        worker ??= startWorker(suite);
        try {
          const { path, context } = test;
          const result = await worker.runFile({
            path,
            config: context.config,
            globalConfig,
            suite,
          });
          if (result) {
            await onStart(test);
            await onResult(test, result);
          }
          if (!result?.testExecError && !result?.numFailingTests) {
            continue;
          }
        } catch (error) {
          await onStart(test);
          await onFailure(test, error);
        } finally {
          countFile();
        }
        // A failed test may leave work running that would fail later files.
        await worker.end();
        worker = undefined;
      }
      await worker?.end();
    };

    const platforms = [...new Set(queue.map(platformOf))].sort();
    /** @type {unknown[]} */
    const started = [];
    const filesPerWorker = suite === 'unit' ? FILES_PER_EXTRA_WORKER : 0;
    const needsWorker = (/** @type {unknown} */ platform) =>
      queue.filter(test => platformOf(test) === platform).length >
      started.filter(it => it === platform).length * filesPerWorker;
    await Promise.all(
      Array.from({ length: globalConfig.maxWorkers }, async (_, slot) => {
        // Workers start on different platforms, which spreads the real waiting.
        let platform = platforms[(slot + 1) % platforms.length];
        while (platform && !watcher.isInterrupted()) {
          started.push(platform);
          await runPlatform(platform);
          platform = platforms.find(needsWorker);
        }
      }),
    ).finally(restoreTmpdir);
  }
};

/** @param {Test} test */
function platformOf(test) {
  return test.context.config.testEnvironmentOptions.platform;
}

/** @param {Test} test */
function tendsToBeSlow({ path }) {
  return isIntegrationFile(path) || path.endsWith('properties.test.ts');
}

/** On macOS, the temporary folder is behind a symbolic link. Test that everywhere. */
function useLinkedTmpdir() {
  const original = tmpdir();
  const parent = fs.mkdtempSync(join(original, 'jest-'));
  const [real, link] = [join(parent, 'real'), join(parent, 'link')];
  fs.mkdirSync(real);
  fs.symlinkSync(real, link, 'junction');
  process.env.TMPDIR = link;
  return () => {
    process.env.TMPDIR = original;
    fs.rmSync(parent, { recursive: true, maxRetries: 3 });
  };
}

/** @param {string} suite */
function startWorker(suite) {
  const worker = new Worker(require.resolve('./worker'), {
    exposedMethods: ['runFile'],
    numWorkers: 1,
    maxRetries: 0,
    forkOptions: {
      serialization: 'json',
      execArgv: [
        // Larger generations mean fewer garbage collections. Parallel
        // collection only adds work, because the workers occupy all cores.
        '--max-semi-space-size=64',
        '--initial-old-space-size=768',
        '--no-memory-reducer',
        '--single-threaded-gc',
        // Unit tests end before TurboFan pays off.
        ...(suite === 'unit' ? ['--no-turbofan'] : []),
      ],
    },
  });
  worker.getStdout().pipe(process.stdout, { end: false });
  worker.getStderr().pipe(process.stderr, { end: false });
  return /** @type {Worker & typeof import('./worker')} */ (worker);
}
