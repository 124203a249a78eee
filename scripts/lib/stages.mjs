import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { readReports, reportProblems } from './apiReports.mjs';
import { dependencyHash } from './install.mjs';
import { cacheDir, fromRoot, root } from './root.mjs';
import { SCENARIO_TESTS, SLOW_TESTS } from './slowTests.mjs';
import { slowestFiles } from './slowestFiles.mjs';

const node = (...args) => [process.execPath, ...args];
const tool = (path, ...args) => node(fromRoot('node_modules', path), ...args);
const typescript = (...args) =>
  node('--require', '@promotions/testkit/register', ...args);

function jest(name, env, ...args) {
  const report = fromRoot(`.test-results/${name}.json`);
  const readReport = () => JSON.parse(readFileSync(report, 'utf8'));
  return {
    command: tool(
      'jest/bin/jest.js',
      '--json',
      `--outputFile=${report}`,
      ...args,
    ),
    env,
    before: () => {
      mkdirSync(dirname(report), { recursive: true });
      rmSync(report, { force: true });
    },
    count: () => {
      const results = readReport();
      return {
        passed: results.numPassedTests,
        failed: results.numFailedTests + results.numRuntimeErrorTestSuites,
      };
    },
    summary: () => slowestFiles(readReport()),
  };
}

function apiReports() {
  let committed;
  const problems = () => reportProblems(committed, readReports(root));
  return {
    command: ['yarn', 'api-reports'],
    before: () => (committed = readReports(root)),
    count: () => {
      const failed = problems().length;
      return { passed: failed === 0 ? 1 : 0, failed };
    },
    summary: problems,
  };
}

const installation = (...args) => ({
  command: typescript('tests/installation/run.ts', ...args),
  programs: ['chromium', 'git', 'kustomize', 'openssl', 'tinyproxy', 'unshare'],
});

const e2e = (...args) => ({
  command: typescript('tests/e2e/run.ts', ...args),
  programs: ['chromium', 'docker-registry', 'git'],
});

const ARGOCD_PROGRAMS = [
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'openssl',
  'argocd',
  'redis-server',
  'ip',
  'unshare',
  'git',
];

const argoCdScenarios = (name, cases) => ({
  ...jest(
    name,
    {
      PROMOTIONS_TEST_SUITE: 'integration',
      PROMOTIONS_ARGOCD_CASES: cases,
    },
    'src/argocd.integration',
  ),
  programs: [...ARGOCD_PROGRAMS, 'helm'],
});

const INTEGRATION_PROGRAMS = [
  'curl',
  'docker-registry',
  'git',
  'helm',
  'openssl',
  'pgbouncer',
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'gpg',
  'ssh-keygen',
  'tinyproxy',
  'argocd',
  'redis-server',
  'ip',
  'unshare',
  'gitea',
  'kustomize',
  'prometheus',
  'cosign',
  'crane',
];

/** The slowest property tests, which only the stage `properties` runs. */
const SLOW_PROPERTIES = [
  '.properties.test.ts',
  'promotions-common/src/rules/decision/properties.test.ts',
];

/** The tests that need Flux's controllers, which only the stage `flux` runs. */
const FLUX_TESTS = [
  'tests/flux/realFlux.integration.test.ts',
  'tests/oracle/flux.integration.test.ts',
];

/** The tests that need Argo Rollouts' controller, which only the stage `rollouts` runs. */
const ROLLOUTS_TESTS = 'tests/canaries/realRollouts.integration.test.ts';

/** The oracle's long run, which needs Argo Rollouts' controller too. Only the stage `oracle` runs it. */
const LONG_ORACLE = 'tests/oracle/long.integration.test.ts';

/** Random days in a real repository, and random sequences, which only the stage `bad-days` runs. */
const BAD_DAYS = [
  'plugins/promotions-backend-module-git/src/desiredState/badDays/properties.integration.test.ts',
  'tests/pairs/sequences.integration.test.ts',
];

const NEED_CONTROLLERS = [...FLUX_TESTS, ROLLOUTS_TESTS, LONG_ORACLE];

const OMITTED_FROM_CI = [
  ...SLOW_TESTS,
  ...BAD_DAYS,
  ...NEED_CONTROLLERS,
].join();

const ALL_ON_POSTGRES = {
  PROMOTIONS_TEST_SUITE: 'integration',
  PROMOTIONS_POSTGRES_TESTS: 'all',
};

/**
 * The stages of each suite, in order. A stage has
 * - `command`: the program and its arguments
 * - `programs`: the names in programs.mjs that must be available
 * - `env`: added to the environment
 * - `filteredEnv`: overrides `env` if the caller passes arguments
 * - `resumeArguments`: make a release stage omit what it passed before an interruption
 * - `background`: runs beside the other stages, at the lowest priority. Only
 *   for stages that do not depend on real time.
 * - `before()`
 * - `count()`: the passed and failed tests. Defaults to the counts in the
 *   output, or to one test.
 * - `summary()`: lines to print after the stage's output
 */
const suites = {
  check: {
    lint: {
      command: tool(
        'eslint/bin/eslint.js',
        '--ext',
        '.ts,.tsx,.js,.mjs,.cjs',
        '--max-warnings',
        '0',
        // Some rules read package.json, which ESLint's cache does not notice.
        '--cache',
        '--cache-strategy',
        'content',
        '--cache-location',
        `${cacheDir}/eslint/${dependencyHash()}`,
        '.',
      ),
    },
    tsc: { command: tool('@typescript/native/bin/tsc') },
    unused: { command: tool('knip/bin/knip.js', '--no-progress') },
    format: {
      command: tool(
        'prettier/bin/prettier.cjs',
        '--log-level',
        'warn',
        '--cache',
        '--check',
        '.',
      ),
    },
    packages: {
      command: tool(
        '@backstage/cli/bin/backstage-cli',
        'repo',
        'fix',
        '--publish',
        '--check',
      ),
    },
  },
  test: {
    scripts: {
      command: node(
        '--test',
        '--test-reporter=spec',
        // The default on two cores is one file at a time, but these mostly wait.
        '--test-concurrency=4',
        'scripts/**/*.test.mjs',
      ),
      programs: ['git'],
    },
    vectors: { command: typescript('tests/vectors/run.ts'), background: true },
    unit: {
      ...jest('unit', {
        PROMOTIONS_TEST_SUITE: 'unit',
        PROMOTIONS_OMITTED_TESTS: [
          ...SLOW_PROPERTIES,
          ...SCENARIO_TESTS,
        ].join(),
      }),
      filteredEnv: { PROMOTIONS_OMITTED_TESTS: SLOW_PROPERTIES.join() },
      programs: ['git'],
    },
  },
  integration: {
    workflows: { command: ['actionlint'], programs: ['actionlint'] },
    'api-reports': { ...apiReports(), background: true },
    properties: {
      ...jest(
        'properties',
        { PROMOTIONS_PROPERTY_RUNS: 'full' },
        // In the background, a test may wait for most of the suite.
        '--testTimeout=3600000',
        '(promotions-common/.*|planner/.*|partialSnapshots.)properties',
        'windows/monthly',
      ),
      background: true,
    },
    // These three leave much of the CPU to the background stages, so they come first.
    faults: {
      command: typescript('tests/faults/run.ts', '--short', '--only', 'push'),
      programs: ['git'],
    },
    e2e: e2e('--short'),
    tutorial: {
      command: typescript('tests/installation/workspace/run.ts'),
      programs: ['chromium', 'git'],
    },
    scenarios: {
      ...jest(
        'scenarios',
        {
          PROMOTIONS_TEST_SUITE: 'unit',
          PROMOTIONS_OMITTED_TESTS: SLOW_PROPERTIES.join(),
        },
        ...SCENARIO_TESTS,
      ),
      programs: ['git'],
    },
    integration: {
      ...jest('integration', {
        PROMOTIONS_TEST_SUITE: 'integration',
        PROMOTIONS_OMITTED_TESTS: OMITTED_FROM_CI,
      }),
      filteredEnv: { PROMOTIONS_OMITTED_TESTS: NEED_CONTROLLERS.join() },
      programs: INTEGRATION_PROGRAMS,
    },
  },
  release: {
    installation: installation(),
    'other-apps': installation(
      'current-old-frontend',
      'oldest',
      'oldest-old-frontend',
    ),
    upgrade: {
      command: typescript('tests/faults/upgrade.ts'),
      programs: ['git'],
    },
    mcp: { command: typescript('tests/installation/mcp.ts') },
    'from-git': installation('--git'),
    // Replaces the files in `release`, so it follows the stages that share them.
    dynamic: {
      command: typescript('tests/installation/dynamic/run.ts'),
      programs: installation().programs,
    },
    'more-e2e': e2e(),
    argocd: argoCdScenarios('argocd', 'release'),
    'argocd-api': argoCdScenarios('argocd-api', 'api'),
    // Also requires the folder that PROMOTIONS_FLUX_DIR names.
    flux: {
      ...jest(
        'flux',
        { PROMOTIONS_TEST_SUITE: 'integration' },
        // The tests mostly wait for Flux's timeouts.
        '--maxConcurrency=14',
        ...FLUX_TESTS,
      ),
      programs: [
        'etcd',
        'kube-apiserver',
        'kube-controller-manager',
        'openssl',
        'docker-registry',
        'git',
        'helm',
      ],
    },
    // Also requires the folder that PROMOTIONS_ROLLOUTS_DIR names.
    rollouts: {
      ...jest(
        'rollouts',
        { PROMOTIONS_TEST_SUITE: 'integration' },
        '--maxConcurrency=12',
        ROLLOUTS_TESTS,
      ),
      programs: [...ARGOCD_PROGRAMS, 'kustomize'],
    },
    // Also requires the folder that PROMOTIONS_ROLLOUTS_DIR names.
    oracle: {
      ...jest('oracle', { PROMOTIONS_TEST_SUITE: 'integration' }, LONG_ORACLE),
      programs: [...ARGOCD_PROGRAMS, 'docker-registry', 'kustomize'],
    },
    slow: {
      ...jest('slow', ALL_ON_POSTGRES, ...SLOW_TESTS),
      programs: INTEGRATION_PROGRAMS,
    },
    // The blocks that CI runs only on SQLite.
    postgres: {
      ...jest(
        'postgres',
        { ...ALL_ON_POSTGRES, PROMOTIONS_OMITTED_TESTS: OMITTED_FROM_CI },
        '--testNamePattern=before a release',
      ),
      programs: INTEGRATION_PROGRAMS,
    },
    // CI runs the same tests, so a sample of each package is enough to show
    // that Backstage's standard command, with its sandbox, can run them.
    'yarn-test': {
      command: [
        'yarn',
        'workspaces',
        'foreach',
        '--all',
        '--exclude',
        'promotions-workspace',
        'run',
        'test',
        '--no-watch',
        '--shard=1/8',
      ],
      programs: ['git'],
    },
    'bad-days': {
      ...jest(
        'bad-days',
        {
          PROMOTIONS_TEST_SUITE: 'integration',
          PROMOTIONS_PROPERTY_RUNS: 'full',
        },
        ...BAD_DAYS,
      ),
      programs: ['git'],
    },
    'all-faults': {
      command: typescript('tests/faults/run.ts'),
      resumeArguments: ['--resume'],
      programs: ['git'],
    },
  },
};

/** Passes the caller's arguments, such as a filter, to the command of a stage. */
export function withArguments(stage, more) {
  return {
    ...stage,
    command: [...stage.command, ...more],
    env: { ...stage.env, ...(more.length > 0 && stage.filteredEnv) },
  };
}

/** The stages of a suite, or of all suites, each with its `name`. */
export function stagesOf(suite) {
  return (suite === 'all' ? Object.values(suites) : [suites[suite]])
    .flatMap(Object.entries)
    .map(([name, stage]) => ({ name, ...stage }));
}
