import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { fromRoot } from './lib/root.mjs';

test('every plugin is built before it is packed, as installation from git requires', () => {
  for (const name of readdirSync(fromRoot('plugins'))) {
    const { scripts } = JSON.parse(
      readFileSync(fromRoot('plugins', name, 'package.json'), 'utf8'),
    );
    assert.equal(scripts.prepack, 'node ../../scripts/prepack.mjs', name);
  }
});
