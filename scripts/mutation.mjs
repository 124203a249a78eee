// Mutation testing for the rules in promotions-common, and the backend's planner.
//
// - `yarn mutation`: all rules
// - `yarn mutation windows`: the rules in src/windows
// - `yarn mutation rules/gates/window.ts`: one file
//
// Reports are written to .test-results/mutation. A directory passes if at least
// 90% of its mutants are detected; docs/contributing/decisions explains the
// survivors.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const RULES = [
  'planner/pass',
  'planner/steps',
  'rules/administration',
  'rules/availability',
  'rules/candidate',
  'rules/conditions',
  'rules/decision',
  'rules/gates',
  'execution/lifecycle',
  'execution/steps',
  'document/gates',
  'windows',
];
/**
 * A rule should be covered by the tests next to it. These directories are also
 * covered by the tests of their callers.
 */
const EXTRA_TESTS = {
  'rules/decision': ['rules/candidate'],
  'rules/gates': ['rules/decision', 'document'],
  'document/gates': ['document', 'rules/gates'],
};
const MIN_SCORE = 0.9;

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '..');
const results = path.join(root, '.test-results/mutation');

const selected = process.argv.slice(2);
let passed = 0;
let failed = 0;
for (const target of selected.length > 0 ? selected : RULES) {
  const score = mutate(target);
  const enough = score && score.detected >= MIN_SCORE * score.all;
  passed += enough ? 1 : 0;
  failed += enough ? 0 : 1;
  console.log(
    score
      ? `${target}: ${score.detected} of ${
          score.all
        } mutants detected (${percent(score)})`
      : `${target}: failed to run`,
  );
}
console.log(`${passed} passed, ${failed} failed`);
process.exit(failed > 0 ? 1 : 0);

function mutate(target) {
  const name = target.replace(/\.ts$/, '').replaceAll('/', '-');
  const report = path.join(results, name);
  const plugin = target.startsWith('planner/') ? 'backend' : 'common';
  const cwd = path.join(root, `plugins/promotions-${plugin}`);
  mkdirSync(report, { recursive: true });
  const { status, signal } = spawnSync(
    process.execPath,
    [
      path.join(root, 'node_modules/@stryker-mutator/core/bin/stryker.js'),
      'run',
      path.join(root, 'stryker.config.mjs'),
      '--mutate',
      patterns(target).join(','),
      '--tempDirName',
      // One sandbox per process, because Stryker deletes it on exit.
      path.relative(cwd, path.join(report, `sandbox-${process.pid}`)),
    ],
    {
      cwd,
      stdio: 'inherit',
      env: {
        ...process.env,
        CI: 'true',
        MUTATION_REPORT: report,
        MUTATION_TESTS: testsOf(target),
      },
    },
  );
  if (status !== 0) {
    console.log(`Stryker exited with ${signal ?? status}.`);
    return undefined;
  }
  return scoreOf(path.join(report, 'mutation.json'));
}

function testsOf(target) {
  const folder =
    RULES.find(rule => target.startsWith(`${rule}/`)) ??
    (target.endsWith('.ts') ? path.dirname(target) : target);
  return [folder, ...(EXTRA_TESTS[folder] ?? [])].join(',');
}

function patterns(target) {
  return target.endsWith('.ts')
    ? [`src/${target}`]
    : [
        `src/${target}/**/*.ts`,
        `!src/${target}/**/*.test.ts`,
        `!src/${target}/**/__testUtils__/**`,
      ];
}

/** Timeouts count as detected, and uncovered mutants as undetected. */
function scoreOf(file) {
  const { files } = JSON.parse(readFileSync(file, 'utf8'));
  const mutants = Object.values(files).flatMap(each => each.mutants);
  const count = (...states) =>
    mutants.filter(({ status }) => states.includes(status)).length;
  const detected = count('Killed', 'Timeout');
  return { detected, all: detected + count('Survived', 'NoCoverage') };
}

function percent({ detected, all }) {
  return `${((100 * detected) / Math.max(1, all)).toFixed(1)} %`;
}
