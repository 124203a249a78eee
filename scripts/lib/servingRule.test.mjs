import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from './root.mjs';

const { Linter } = createRequire(import.meta.url)('eslint');

/** Lints a line with the restricted syntax that common has for its rules. */
function countErrors(code) {
  const { overrides } = createRequire(import.meta.url)(
    join(root, 'plugins/promotions-common/.eslintrc.js'),
  );
  const { rules } = overrides.find(it => /views,findings,rules/.test(it.files));
  const parserOptions = { ecmaVersion: 2022, sourceType: 'module' };
  return new Linter().verify(code, { parserOptions, rules }).length;
}

test('rejects raw reports in the code that decides a version', () => {
  const lines = [
    "import { reportAbout } from '../serving';",
    'target.state?.imageMatch;',
    'report.running;',
    'it.diagnosis?.canaries;',
  ];
  assert.deepEqual(lines.map(countErrors), [1, 1, 1, 1]);
});

test('accepts the value', () => {
  assert.equal(countErrors('readServing(facts).canaries; stage.serving;'), 0);
});
