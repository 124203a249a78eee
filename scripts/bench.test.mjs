import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { root } from './lib/root.mjs';

const bench = (...args) =>
  spawnSync(
    process.execPath,
    ['--require', '@promotions/testkit/register', 'scripts/bench.mjs', ...args],
    { cwd: root, encoding: 'utf8' },
  );

test('lists the benchmarks for an unknown name', () => {
  const { status, stderr } = bench('engnie');
  assert.equal(status, 2);
  assert.match(stderr, /Unknown benchmark "engnie"/);
  assert.match(stderr, /Benchmarks: .*\bcopy\b/);
});

test('passes the remaining arguments to the benchmark', () => {
  const { status, stderr } = bench('copy', 'many');
  assert.equal(status, 1);
  assert.match(stderr, /Usage: yarn bench copy \[megabytes\]/);
});
