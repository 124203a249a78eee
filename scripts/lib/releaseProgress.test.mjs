import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, test } from 'node:test';
import { ReleaseProgress } from './releaseProgress.mjs';

const STAGES = [
  { name: 'first', command: ['first'] },
  { name: 'second', command: ['second'], resumeArguments: ['--resume'] },
];

let folder;
beforeEach(t => {
  t.mock.method(console, 'log', () => {});
  folder = fs.mkdtempSync(join(tmpdir(), 'promotions-progress-'));
  execFileSync('git', ['init', '--quiet'], { cwd: folder });
  write('.gitignore', '.test-results');
  write('src/index.ts', 'one');
});
afterEach(() => fs.rmSync(folder, { recursive: true }));

function write(file, text) {
  fs.mkdirSync(dirname(join(folder, file)), { recursive: true });
  fs.writeFileSync(join(folder, file), text);
}

/**
 * Runs the suite, and returns the commands that ran.
 *
 * @param second - runs as the second stage, and returns its number of failures
 */
async function runSuite(second = () => 0) {
  const progress = new ReleaseProgress(folder);
  const ran = [];
  for (const stage of STAGES) {
    const { seconds } = await progress.continueWith(stage, it => {
      ran.push(it.command.join(' '));
      const failed = it.name === 'second' ? second() : 0;
      return { name: it.name, passed: 1, failed, seconds: 7 };
    });
    assert.equal(seconds, 7);
  }
  return ran;
}

const interrupt = () =>
  assert.rejects(
    runSuite(() => {
      throw new Error('Interrupted');
    }),
    /Interrupted/,
  );

test('continues after an interruption, also if the manual has changed', async () => {
  await interrupt();
  write('docs/images/tab.png', 'new');
  write('README.md', 'new');
  assert.deepEqual(await runSuite(), ['second --resume']);
  assert.deepEqual(await runSuite(), []);
});

test('repeats a stage that has failed', async () => {
  await runSuite(() => 1);
  assert.deepEqual(await runSuite(), ['second --resume']);
});

for (const file of ['src/index.ts', 'src/new.ts']) {
  test(`starts over after a change of ${file}`, async () => {
    await interrupt();
    write(file, 'two');
    assert.deepEqual(await runSuite(), ['first', 'second']);
  });
}

test('fails a stage during which the code changed', async () => {
  const result = await new ReleaseProgress(folder).continueWith(
    STAGES[0],
    () => {
      write('src/index.ts', 'two');
      return { name: 'first', passed: 1, failed: 0, seconds: 7 };
    },
  );
  assert.equal(result.failed, 1);
  assert.match(result.lines[0], /The code has changed/);

  write('src/index.ts', 'one');
  assert.deepEqual(await runSuite(), ['first', 'second']);
});
