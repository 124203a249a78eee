import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { readReports, reportProblems } from './apiReports.mjs';

test('only the reports of public entry points are read', t => {
  const root = fs.mkdtempSync(join(tmpdir(), 'promotions-reports-'));
  t.after(() => fs.rmSync(root, { recursive: true }));
  fs.mkdirSync(join(root, 'plugins/promotions'), { recursive: true });
  for (const name of ['', '-home', '-pages', '-planner', '-internal']) {
    fs.writeFileSync(
      join(root, `plugins/promotions/report${name}.api.md`),
      name,
    );
  }

  assert.deepEqual(readReports(root), {
    'plugins/promotions/report.api.md': '',
    'plugins/promotions/report-home.api.md': '-home',
  });
});

test('a report fails if it changes, appears, disappears or has a warning', () => {
  const warned = '  // Warning: (ae-forgotten-export)';
  const problems = reportProblems(
    { same: 'a', changed: 'a', removed: 'a', warned },
    { same: 'a', changed: 'b', added: 'a', warned },
  );

  assert.deepEqual(
    problems.map(problem => problem.split('.')[0]),
    [
      'changed was out of date',
      'removed was out of date',
      'warned has warnings',
      'added was out of date',
    ],
  );
});
