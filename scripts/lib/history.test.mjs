import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, test } from 'node:test';
import { ensureHistory, hasHistory } from './history.mjs';

let data;
beforeEach(() => {
  data = fs.mkdtempSync(join(tmpdir(), 'promotions-history-'));
});
afterEach(() => fs.rmSync(data, { recursive: true }));

/** Runs a simulation that writes one file to `db`, and then runs `end`. */
function simulate(file, { end = '', ...env } = {}) {
  const script = `fs.mkdirSync('db', { recursive: true }); fs.writeFileSync('db/${file}', ''); ${end}`;
  return ensureHistory(
    { args: ['--eval', script], cwd: data },
    { PROMOTIONS_DATA: data, ...env },
  );
}

/** Leaves the files of a simulation whose command was killed. */
function interrupt() {
  fs.mkdirSync(join(data, 'db'));
  fs.writeFileSync(join(data, 'db/partial'), '');
  fs.writeFileSync(join(data, 'history.pending'), '');
}

const stored = () => fs.readdirSync(join(data, 'db'));

test('simulates the history only once', async () => {
  await simulate('first');
  await simulate('second');
  assert.deepEqual(stored(), ['first']);
  assert.equal(hasHistory(data), true);
});

test('leaves the data of an earlier version alone', async () => {
  fs.mkdirSync(join(data, 'db'));
  await simulate('first');
  assert.deepEqual(stored(), []);
  assert.equal(hasHistory(data), false);
});

test('starts over after an interruption, and keeps unrelated files', async () => {
  fs.writeFileSync(join(data, 'notes.txt'), '');
  interrupt();
  assert.equal(hasHistory(data), false);
  await simulate('complete');
  assert.deepEqual(stored(), ['complete']);
  assert.ok(fs.existsSync(join(data, 'notes.txt')));
});

test('starts empty if the history is off, even after an interruption', async () => {
  interrupt();
  await simulate('first', { PROMOTIONS_DEMO_HISTORY: 'off' });
  assert.deepEqual(fs.readdirSync(data), []);
});

test('starts empty if the simulation fails, and says so', async t => {
  const warn = t.mock.method(console, 'warn', () => {});
  await simulate('partial', { end: 'process.exit(1)' });
  assert.deepEqual(fs.readdirSync(data), []);
  assert.match(warn.mock.calls[0].arguments[0], /starts without it.*--fresh/);
});

test('rejects an unknown setting', async () => {
  await assert.rejects(
    simulate('first', { PROMOTIONS_DEMO_HISTORY: 'false' }),
    /must be "on" or "off"/,
  );
});
