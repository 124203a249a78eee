import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { test } from 'node:test';
import { fromRoot } from './root.mjs';
import { stagesOf, withArguments } from './stages.mjs';

/** Runs .ci/run with a simulated npm, which fails for one command. */
function runCi(failing, failures = 2) {
  const bin = fs.mkdtempSync(join(tmpdir(), 'promotions-ci-'));
  fs.writeFileSync(
    join(bin, 'npm'),
    `#!/bin/sh
echo "called: $*"
[ "$*" != "${failing}" ] || { echo "1 passed, ${failures} failed"; exit 1; }
echo "10 passed, 0 failed"`,
    { mode: 0o755 },
  );
  const { status, stdout } = spawnSync('bash', [fromRoot('.ci/run')], {
    env: { PATH: [bin, process.env.PATH].join(delimiter) },
    encoding: 'utf8',
  });
  fs.rmSync(bin, { recursive: true });
  const calls = stdout.match(/(?<=^called: ).*/gm);
  return { status, calls, last: stdout.trimEnd().split('\n').pop() };
}

const CI_CALLS = ['run check', 'test', 'run test:integration'];

test('CI runs the suites in order and adds up their tests', () => {
  assert.deepEqual(runCi(), {
    status: 0,
    calls: CI_CALLS,
    last: '30 passed, 0 failed',
  });
});

test('CI stops when the static checks fail', () => {
  assert.deepEqual(runCi('run check'), {
    status: 1,
    calls: ['run check'],
    last: '1 passed, 2 failed',
  });
});

test('CI continues after failed tests, and fails', () => {
  assert.deepEqual(runCi('test'), {
    status: 1,
    calls: CI_CALLS,
    last: '21 passed, 2 failed',
  });
});

test('CI fails when a suite fails without counting a failure', () => {
  assert.equal(runCi('test', 0).status, 1);
});

test('CI includes the property tests and the faults around a push', () => {
  const stages = Object.fromEntries(
    stagesOf('integration').map(stage => [stage.name, stage]),
  );
  assert.equal(stages.properties.env.PROMOTIONS_PROPERTY_RUNS, 'full');
  assert.deepEqual(stages.faults.command.slice(-4), [
    'tests/faults/run.ts',
    '--short',
    '--only',
    'push',
  ]);
});

test('CI runs the scenarios that npm test omits', () => {
  const [unit, scenarios] = [
    stagesOf('test').find(stage => stage.name === 'unit'),
    stagesOf('integration').find(stage => stage.name === 'scenarios'),
  ];
  const omitted = unit.env.PROMOTIONS_OMITTED_TESTS.split(',');
  const elsewhere = scenarios.env.PROMOTIONS_OMITTED_TESTS.split(',');
  assert.equal(scenarios.env.PROMOTIONS_TEST_SUITE, 'unit');
  for (const path of omitted.filter(it => !elsewhere.includes(it))) {
    assert.ok(fs.existsSync(fromRoot(path)), path);
    assert.ok(scenarios.command.includes(path), path);
  }
});

test('the unit stage includes the scenarios only if it has a filter', () => {
  const unit = stagesOf('test').find(stage => stage.name === 'unit');
  const omitted = args =>
    withArguments(unit, args).env.PROMOTIONS_OMITTED_TESTS;
  assert.match(omitted([]), /scenarios/);
  assert.doesNotMatch(omitted(['src/engine']), /scenarios/);
});

test('the release suite runs every test that CI omits', () => {
  const stages = Object.fromEntries(
    stagesOf('all').map(stage => [stage.name, stage]),
  );
  const omitted = stages.integration.env.PROMOTIONS_OMITTED_TESTS.split(',');
  for (const file of omitted) {
    assert.ok(fs.existsSync(fromRoot(file)), file);
    assert.ok(
      ['slow', 'flux', 'rollouts', 'oracle', 'bad-days'].some(it =>
        stages[it].command.includes(file),
      ),
      file,
    );
  }
});

test('CI includes the journeys with the real Argo CD, the recipes and the table of permissions', () => {
  const { env, programs } = stagesOf('integration').find(
    stage => stage.name === 'integration',
  );
  assert.doesNotMatch(
    env.PROMOTIONS_OMITTED_TESTS,
    /journeys\/argoCd|docs\/recipe|tests\/permissions/,
  );
  assert.ok(programs.includes('argocd'));
});

test('the release suite runs every database test on PostgreSQL', () => {
  const { postgres, slow } = Object.fromEntries(
    stagesOf('release').map(stage => [stage.name, stage]),
  );
  for (const { env } of [postgres, slow]) {
    assert.equal(env.PROMOTIONS_TEST_SUITE, 'integration');
    assert.equal(env.PROMOTIONS_POSTGRES_TESTS, 'all');
  }
  const [{ env: ci }] = stagesOf('integration').filter(
    it => it.name === 'integration',
  );
  assert.equal(
    postgres.env.PROMOTIONS_OMITTED_TESTS,
    ci.PROMOTIONS_OMITTED_TESTS,
  );
});

test('every plugin and package has the standard test command, with the preset', () => {
  for (const parent of ['plugins', 'packages']) {
    for (const name of fs.readdirSync(fromRoot(parent))) {
      const { scripts, jest } = JSON.parse(
        fs.readFileSync(fromRoot(parent, name, 'package.json'), 'utf8'),
      );
      assert.match(scripts.test, /\bbackstage-cli package test$/, name);
      assert.equal(jest?.preset, '@promotions/testkit', name);
    }
  }
});

test('npm test requires no program but git', () => {
  const programs = stagesOf('test').flatMap(stage => stage.programs ?? []);
  assert.deepEqual([...new Set(programs)], ['git']);
});

test('no suite installs the newest Backstage, which changes without a commit', () => {
  const words = stagesOf('all').flatMap(stage => stage.command);
  assert.deepEqual(
    words.filter(word => ['newest', 'all'].includes(word)),
    [],
  );
});

test('release-tests.yml runs each release stage once, except those that need Flux or Argo Rollouts', () => {
  const workflow = fs.readFileSync(
    fromRoot('.github/workflows/release-tests.yml'),
    'utf8',
  );
  const [matrix] = workflow.match(/(?<=stages:\n)( +- .*\n)+/);
  assert.deepEqual(
    matrix.match(/\w[\w-]*/g).sort(),
    stagesOf('release')
      .map(({ name }) => name)
      .filter(name => !['flux', 'rollouts', 'oracle'].includes(name))
      .sort(),
  );
});

test('release.yml attaches the packages only after release-tests.yml passes', () => {
  const workflow = fs.readFileSync(
    fromRoot('.github/workflows/release.yml'),
    'utf8',
  );
  assert.match(workflow, /uses: .*\/release-tests\.yml/);
  assert.match(workflow, /attach:\n +needs: .*\brelease-tests\b/);
  assert.doesNotMatch(workflow, /test:release/);
});
