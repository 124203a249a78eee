import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { affectedStages, changedFiles } from './affected.mjs';

const repository = fs.mkdtempSync(join(tmpdir(), 'promotions-affected-'));
after(() => fs.rmSync(repository, { recursive: true }));

// Isolate the tests from the user's git configuration and from git hook
// variables.
const { PATH } = process.env;
Object.keys(process.env).forEach(name => delete process.env[name]);
Object.assign(process.env, {
  PATH,
  HOME: repository,
  GIT_CONFIG_NOSYSTEM: '1',
});

const git = (...args) =>
  execFileSync(
    'git',
    ['-c', 'user.name=t', '-c', 'user.email=t@example.com', ...args],
    { cwd: repository, stdio: 'pipe' },
  );

function write(file, text = '') {
  fs.mkdirSync(dirname(join(repository, file)), { recursive: true });
  fs.writeFileSync(join(repository, file), text);
}

git('init', '--initial-branch=main');
write('plugins/promotions/src/Tab.tsx');
write('tests/released/names.ts', "read('scripts/start.mjs')");
write('plugins/promotions-common/src/rule.ts');
write('plugins/promotions-common/src/rule.test.ts');
write('tests/docs/docs.test.ts', "read('README.md')");
git('add', '.');
git('commit', '--message=first');

const related = (...files) => [
  '--passWithNoTests',
  '--findRelatedTests',
  ...files,
];

test('finds committed, modified and untracked files', () => {
  git('switch', '--create', 'topic');
  write('committed.ts');
  git('add', '.');
  git('commit', '--message=second');
  write('plugins/promotions/src/Tab.tsx', 'changed');
  write('new file.ts');

  const uncommitted = ['plugins/promotions/src/Tab.tsx', 'new file.ts'];
  assert.deepEqual(changedFiles(repository, 'HEAD'), uncommitted);
  assert.deepEqual(changedFiles(repository, 'main'), [
    'committed.ts',
    ...uncommitted,
  ]);
});

const everything = { scripts: [], vectors: [], unit: [] };
for (const [file, expected] of Object.entries({
  'plugins/promotions/src/Tab.tsx': {
    unit: related('plugins/promotions/src/Tab.tsx'),
  },
  'plugins/promotions-common/src/rule.ts': {
    vectors: [],
    unit: related('plugins/promotions-common/src/rule.ts'),
  },
  'docs/steps.md': { unit: related('tests/docs/docs.test.ts') },
  'scripts/test.mjs': { scripts: [], unit: related('tests/released/names.ts') },
  'plugins/promotions-common/src/deleted.ts': everything,
  'plugins/promotions-backend/migrations/001.js': everything,
  'yarn.lock': everything,
})) {
  test(`selects the tests that ${file} affects`, () => {
    assert.deepEqual(affectedStages(repository, [file]), expected);
  });
}
