import { execFile } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import config from './config';

const FILES = {
  'package.json': '{}',
  'library.js': `
    exports.cleanups = 0;
    afterEach(() => { exports.cleanups++; });`,
  'a.test.js': `
    const library = require('./library');
    it('leaves global changes behind', () => {
      library.loadedBefore = true;
      process.env.LEAK = '1';
      jest.spyOn(Math, 'random').mockReturnValue(2);
      jest.useFakeTimers();
    });
    describe('store (PostgreSQL)', () => { it('needs a server', () => {}); });
    // Jest runs the larger file first. ${'.'.repeat(1000)}`,
  'b.test.js': `
    const library = require('./library');
    it('shares modules', () => expect(library.loadedBefore).toBe(true));
    it('gets the hooks of libraries', () => expect(library.cleanups).toBe(2));
    it('sees no global changes', async () => {
      expect(process.env.LEAK).toBeUndefined();
      expect(Math.random()).toBeLessThan(1);
      await new Promise(resolve => setTimeout(resolve));
    });`,
  'c.integration.test.js': `it('needs a program', () => {});`,
  'crash.test.js': `it('exits', () => process.exit(0));`,
  'empty.test.js': '',
  'fail.test.js': `
    it('fails', () => expect(1).toBe(2));
    it('times out', () => new Promise(() => {}), 10);`,
};

interface Report {
  success: boolean;
  testResults: Array<{
    name: string;
    status: string;
    assertionResults: Array<{ title: string; status: string }>;
  }>;
}

let folder: string;
beforeAll(() => {
  folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'runner-')));
  for (const [name, text] of Object.entries(FILES)) {
    fs.writeFileSync(path.join(folder, name), text);
  }
});
afterAll(() => fs.rmSync(folder, { recursive: true }));

/** Runs Jest on the files above, and returns its first and last progress, and each status. */
async function runJest(suite: string, ...patterns: string[]) {
  const [{ runner, testEnvironmentOptions }] = config.projects as Array<
    Record<string, unknown>
  >;
  const options = {
    runner,
    testEnvironmentOptions,
    transform: {},
    rootDir: folder,
    cacheDirectory: path.join(folder, '.cache'),
  };
  const [stdout, stderr] = await new Promise<string[]>(resolve =>
    execFile(
      process.execPath,
      [
        require.resolve('jest/bin/jest'),
        '--json',
        '--maxWorkers=1',
        `--config=${JSON.stringify(options)}`,
        ...patterns,
      ],
      { env: { ...process.env, PROMOTIONS_TEST_SUITE: suite } },
      (_, ...output) => resolve(output),
    ),
  );
  const { success, testResults }: Report = JSON.parse(stdout);
  const statuses = testResults.flatMap(file => [
    [path.basename(file.name), file.status],
    ...file.assertionResults.map(({ title, status }) => [title, status]),
  ]);
  const progress = stderr.match(/(?<=^Progress: ).*(?= after \d+ s$)/gm) ?? [];
  return {
    success,
    progress: [progress[0], progress.at(-1)],
    ...Object.fromEntries(statuses),
  };
}

describe('the Jest runner', () => {
  it('runs the unit tests with shared modules and clean globals, and reports every failure', async () => {
    expect(await runJest('unit')).toEqual({
      success: false,
      progress: ['1 of 5 test files (20%)', '5 of 5 test files (100%)'],
      'a.test.js': 'passed',
      'leaves global changes behind': 'passed',
      'b.test.js': 'passed',
      'shares modules': 'passed',
      'gets the hooks of libraries': 'passed',
      'sees no global changes': 'passed',
      'crash.test.js': 'failed',
      'empty.test.js': 'failed',
      'fail.test.js': 'failed',
      fails: 'failed',
      'times out': 'failed',
    });
  });

  it('runs all other tests in the integration suite, integration files first', async () => {
    expect(Object.entries(await runJest('integration', '/[abc]\\.'))).toEqual([
      ['success', true],
      ['progress', ['1 of 3 test files (33%)', '3 of 3 test files (100%)']],
      ['c.integration.test.js', 'passed'],
      ['needs a program', 'passed'],
      ['a.test.js', 'passed'],
      ['needs a server', 'passed'],
    ]);
  });
});
