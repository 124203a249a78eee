import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fromRoot } from './root.mjs';

const module = new URL('./runStages.mjs', import.meta.url);

const NO_TESTS = '0 passed, 0 failed';

/**
 * Returns the failure summary of a run whose first stage prints these lines and
 * fails.
 */
function endOfRun(...lines) {
  return runBadAndGood(lines).split('\n\n')[0].split('\n');
}

function runBadAndGood(lines) {
  const printing = `console.log(${JSON.stringify(lines.join('\n'))})`;
  const stages = [
    {
      name: 'bad',
      command: [
        process.execPath,
        '-e',
        `${printing}; process.exitCode = ${lines[0] === NO_TESTS ? 0 : 1}`,
      ],
    },
    {
      name: 'good',
      command: [process.execPath, '-e', 'console.log("✓ later")'],
    },
  ];
  const output = execFileSync(process.execPath, [
    '-e',
    `import("${module}").then(m => m.runStages(${JSON.stringify(stages)}))`,
  ]);
  return String(output).split('Failed in bad:\n')[1].trimEnd();
}

test('a run repeats the first failures and their causes', () => {
  assert.deepEqual(endOfRun('✗ a', '    in vain', '✓ b', '✗ c', '✗ d', '✗ e'), [
    '✗ a',
    '  in vain',
    '✗ c',
    '✗ d',
    '✗ e',
  ]);
  const many = [...'abcdefghij'].map(name => `✗ ${name}`);
  assert.deepEqual(endOfRun(...many), [...many.slice(0, 8), 'and 2 more']);
});

test('a run ends with one table of stages, results and times', () => {
  const [, table] = runBadAndGood(['✗ a']).split('\n\n');
  assert.deepEqual(
    table
      .replace(/\d+ min +\d+ s/g, 'T')
      .split(/\n/)
      .map(line => line.split(/ {2,}/)),
    [
      ['Stage', 'Result', 'Time', 'Passed'],
      ['bad', 'FAILED', 'T', '0 of 1'],
      ['good', 'ok', 'T', '1 of 1'],
      ['total', 'FAILED', 'T', '1 of 2'],
    ],
  );
});

test('names the file of a failure outside a test', () => {
  assert.deepEqual(
    endOfRun('FAIL node a/b.test.ts (7 s)', '● Test suite failed to run', 'x'),
    ['● Test suite failed to run: a/b.test.ts', '  x'],
  );
});

test('deduplicates Jest failures and strips colors', () => {
  const failure = ['  \u001b[1m● tab › opens\u001b[22m', '', '    not visible'];
  assert.deepEqual(endOfRun('  ● Console', 'noise', ...failure, ...failure), [
    '● tab › opens',
    '  not visible',
  ]);
});

test('prints the last lines of a stage that names no test', () => {
  assert.deepEqual(endOfRun(...'12345678'), [...'345678']);
});

test('a stage that runs no test fails', () => {
  assert.match(endOfRun(NO_TESTS).at(-1), /^No test ran/);
});

test('a background stage runs beside the others at the lowest priority, and counts', t => {
  const folder = mkdtempSync(join(tmpdir(), 'promotions-stages-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const flag = JSON.stringify(join(folder, 'flag'));
  const script = text => [process.execPath, '-e', text];
  const stages = [
    {
      name: 'waits',
      background: true,
      command: script(
        `console.log('priority', os.getPriority());
         setInterval(() => fs.existsSync(${flag}) && process.exit(1), 10)`,
      ),
    },
    { name: 'signals', command: script(`fs.writeFileSync(${flag}, '')`) },
  ];
  const output = execFileSync(
    process.execPath,
    [
      '-e',
      `import("${module}").then(m => m.runStages(${JSON.stringify(
        stages,
      )})).then(console.log)`,
    ],
    { encoding: 'utf8', timeout: 60_000 },
  );
  assert.match(output, /priority 19/);
  assert.match(output, /passed: 1, failed: 1/);
});

test('a Jest stage ends with its ten slowest files', () => {
  const report = {
    testResults: [3, 12, 1, 7, 5, 11, 2, 9, 4, 10, 8, 6].map(seconds => ({
      name: fromRoot(`plugins/${seconds}.test.ts`),
      startTime: 500,
      endTime: 500 + seconds * 1000,
    })),
  };
  const output = execFileSync(
    process.execPath,
    [
      '--input-type=module',
      '-e',
      `import { runStages } from '${module}';
       import { slowestFiles } from '${new URL('slowestFiles.mjs', module)}';
       await runStages([{
         name: 'unit',
         command: [process.execPath, '-p', '"output"'],
         summary: () => slowestFiles(${JSON.stringify(report)}),
       }]);`,
    ],
    { encoding: 'utf8' },
  );
  const lines = output.split('\n').map(line => line.trim());
  assert.deepEqual(lines.slice(2, 14), [
    'output',
    'Slowest files:',
    ...[12, 11, 10, 9, 8, 7, 6, 5, 4, 3].map(
      seconds => `${seconds}.0 s  plugins/${seconds}.test.ts`,
    ),
  ]);
  assert.match(lines[14], /^== unit +ok/);
});
