/*
 * A fast Stryker test runner for pure code: no clock, I/O or browser.
 *
 * It runs Jest tests with jest-circus and expect, but skips Jest's per-run
 * setup, which takes seconds where the tests take milliseconds. Modules are
 * evaluated again for each mutant, so that cached state does not leak between
 * mutants and mutated constants take effect.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { compileFunction, Script } from 'node:vm';
import { declareClassPlugin, PluginKind } from '@stryker-mutator/api/plugin';
import {
  determineHitLimitReached,
  DryRunStatus,
  MutantRunStatus,
  TestStatus,
  toMutantRunResult,
} from '@stryker-mutator/api/test-runner';

const require = createRequire(import.meta.url);
const circus = require('jest-circus');
const { expect } = require('expect');
const { ModuleMocker } = require('jest-mock');
const swc = require('@swc/core');

/** Slower tests are not run against mutants. */
const MAX_TEST_MS = 150;
/**
 * CPU time after which a test counts as an infinite loop. Wall time would give
 * false timeouts on a busy machine.
 */
const CPU_LIMIT_MS = 2000;
/** Maximum number of runs per fast-check property. */
const MAX_PROPERTY_RUNS = 10;

/** Source directory in Stryker's sandbox. Set by `init`. */
let sources;
const state = (globalThis.__stryker__ ??= {});
const mocker = new ModuleMocker(globalThis);
/** Evaluated modules by file. */
const modules = new Map();
const functions = new Map();
const resolvedPaths = new Map();

class PureTestRunner {
  /** CPU time per test in milliseconds. */
  cpuTimes = new Map();
  /** Wall-clock timeout per test in milliseconds. */
  limit = 10 * CPU_LIMIT_MS;

  async init() {
    process.env.NODE_ENV = 'test';
    sources = path.join(process.cwd(), 'src');
    require.extensions['.ts'] = () => {};
    Object.assign(globalThis, {
      describe: circus.describe,
      it: circus.it,
      test: circus.test,
      beforeAll: circus.beforeAll,
      beforeEach: circus.beforeEach,
      afterAll: circus.afterAll,
      afterEach: circus.afterEach,
      expect,
      jest: {
        fn: mocker.fn.bind(mocker),
        spyOn: mocker.spyOn.bind(mocker),
        restoreAllMocks: mocker.restoreAllMocks.bind(mocker),
        setTimeout: () => {},
      },
    });
    limitProperties();
    circus.addEventHandler(event => this.handle(event));
  }

  capabilities() {
    return { reloadEnvironment: true };
  }

  async dryRun() {
    this.reset({ bail: false });
    const all = await this.run(testFiles());
    const tests = all.filter(
      ({ id }) => !(this.cpuTimes.get(id) > MAX_TEST_MS),
    );
    this.fastTests = new Set(tests.map(({ id }) => id));
    for (const id of this.cpuTimes.keys()) {
      if (!this.fastTests.has(id)) {
        delete state.mutantCoverage?.perTest[id];
      }
    }
    return tests.some(({ status }) => status === 'broken')
      ? { status: DryRunStatus.Error, errorMessage: tests[0].failureMessage }
      : {
          status: DryRunStatus.Complete,
          tests,
          mutantCoverage: state.mutantCoverage,
        };
  }

  async mutantRun(options) {
    for (this.limit = CPU_LIMIT_MS; ; this.limit *= 3) {
      const before = process.cpuUsage();
      const result = await this.runMutant(options);
      if (
        !this.timedOut ||
        process.cpuUsage(before).user >= CPU_LIMIT_MS * 1000
      ) {
        return result;
      }
    }
  }

  async runMutant({ activeMutant, testFilter, hitLimit, disableBail }) {
    const selected = testFilter ? new Set(testFilter) : this.fastTests;
    this.reset({ bail: true, selected });
    state.activeMutant = activeMutant.id;
    state.hitLimit = hitLimit;
    state.hitCount = hitLimit ? 0 : undefined;
    const files = testFilter
      ? [...new Set(testFilter.map(id => id.split(' > ')[0]))]
      : testFiles();
    for (const file of files) {
      const tests = await this.run([file]);
      const stuck = determineHitLimitReached(state.hitCount, state.hitLimit);
      if (stuck || this.timedOut) {
        return (
          stuck ?? { status: MutantRunStatus.Timeout, reason: 'Infinite loop' }
        );
      }
      if (this.failed) {
        return toMutantRunResult(
          {
            status: DryRunStatus.Complete,
            tests: tests.map(test =>
              test.status === 'broken'
                ? { ...test, status: TestStatus.Failed }
                : test,
            ),
          },
          disableBail,
        );
      }
    }
    return toMutantRunResult({ status: DryRunStatus.Complete, tests: [] });
  }

  reset({ bail, selected }) {
    this.bail = bail;
    this.selected = selected;
    this.failed = false;
    this.timedOut = false;
    modules.clear();
    delete state.activeMutant;
    delete state.hitLimit;
    delete state.hitCount;
    delete state.currentTestId;
  }

  load(file) {
    interruptible(() => load(path.join(sources, file)), this.limit);
  }

  async run(files) {
    this.tests = [];
    for (const file of files) {
      this.file = file;
      circus.resetState();
      try {
        this.load(file);
      } catch (error) {
        this.failed = true;
        this.timedOut = isTimeout(error);
        return [broken(file, error)];
      }
      const { unhandledErrors } = await circus.run();
      if (unhandledErrors.length > 0) {
        this.failed = true;
        return [broken(file, unhandledErrors[0])];
      }
    }
    return this.tests;
  }

  handle({ name, test }) {
    if (name === 'test_start') {
      test.identity = [this.file, ...namesOf(test)].join(' > ');
      const excluded = this.selected && !this.selected.has(test.identity);
      if (excluded || (this.bail && this.failed)) {
        test.mode = 'skip';
      }
      state.currentTestId = test.identity;
      const { fn } = test;
      test.fn = () => interruptible(fn, this.limit);
      test.cpuAtStart = process.cpuUsage();
    }
    if (name === 'test_done' && test.mode !== 'skip') {
      delete state.currentTestId;
      const { user } = process.cpuUsage(test.cpuAtStart);
      this.cpuTimes.set(test.identity, user / 1000);
      const [error] = test.errors.flat().filter(Boolean);
      this.failed ||= error !== undefined;
      this.timedOut ||= isTimeout(error);
      this.tests.push({
        id: test.identity,
        name: test.identity,
        fileName: path.join(sources, this.file),
        timeSpentMs: test.duration ?? 0,
        ...(error === undefined
          ? { status: TestStatus.Success }
          : { status: TestStatus.Failed, failureMessage: String(error) }),
      });
    }
  }
}

export const strykerPlugins = [
  declareClassPlugin(PluginKind.TestRunner, 'pure', PureTestRunner),
];

const call = new Script('__interruptible__()');

/** Calls `fn` with a timeout. Only its synchronous part can be interrupted. */
function interruptible(fn, timeout) {
  globalThis.__interruptible__ = fn;
  return call.runInThisContext({ timeout });
}

function isTimeout(error) {
  return error?.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
}

function namesOf(test) {
  const names = [];
  for (let each = test; each.parent; each = each.parent) {
    names.unshift(each.name);
  }
  return names;
}

function broken(file, error) {
  return {
    id: file,
    name: file,
    timeSpentMs: 0,
    status: 'broken',
    failureMessage: String(error?.stack ?? error),
  };
}

/**
 * Test files in the directories listed in MUTATION_TESTS, relative to src.
 * Excludes property tests: they are the slowest, and the table tests must
 * specify each rule on their own.
 */
function testFiles() {
  const folders = process.env.MUTATION_TESTS.split(',');
  const files = folders.flatMap(folder =>
    readdirSync(path.join(sources, folder), { recursive: true })
      .filter(file => /\.test\.ts$/.test(file) && !/properties/.test(file))
      .map(file => path.join(folder, file))
      .sort(),
  );
  // One folder can contain another.
  return [...new Set(files)];
}

/**
 * Returns a file's exports. Files are compiled once and evaluated once per
 * mutant.
 */
function load(file) {
  if (!modules.has(file)) {
    const module = { exports: {} };
    modules.set(file, module);
    compile(file)(module.exports, id => requireFrom(file, id), module);
  }
  return modules.get(file).exports;
}

function requireFrom(from, id) {
  const key = `${path.dirname(from)}:${id}`;
  if (!resolvedPaths.has(key)) {
    resolvedPaths.set(key, createRequire(from).resolve(id));
  }
  const file = resolvedPaths.get(key);
  return file.endsWith('.ts') ? load(file) : require(file);
}

function compile(file) {
  if (!functions.has(file)) {
    const { code } = swc.transformSync(readFileSync(file, 'utf8'), {
      filename: file,
      configFile: false,
      swcrc: false,
      module: { type: 'commonjs' },
      jsc: {
        target: 'es2023',
        parser: { syntax: 'typescript' },
      },
    });
    functions.set(
      file,
      compileFunction(code, ['exports', 'require', 'module'], {
        filename: file,
      }),
    );
  }
  return functions.get(file);
}

/** Makes fast-check deterministic, with fewer runs than in `yarn test`. */
function limitProperties() {
  const fastCheck = createRequire(path.join(sources, 'index.ts')).resolve(
    'fast-check',
  );
  const fc = require(fastCheck);
  const assert = (property, { numRuns = MAX_PROPERTY_RUNS, ...options } = {}) =>
    fc.assert(property, {
      seed: 42,
      ...options,
      numRuns: Math.min(numRuns, MAX_PROPERTY_RUNS),
      endOnFailure: true,
    });
  require.cache[fastCheck].exports = { ...fc, assert };
}
