import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { test } from 'node:test';
import { findDependencies } from './dependencies.mjs';

/** Installs the manifests by folder, and finds the dependencies of `plugin`. */
function find(t, manifests) {
  const root = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'promotions-')));
  t.after(() => fs.rmSync(root, { recursive: true }));
  for (const [folder, manifest] of Object.entries(manifests)) {
    fs.mkdirSync(join(root, folder), { recursive: true });
    fs.writeFileSync(
      join(root, folder, 'package.json'),
      JSON.stringify(manifest),
    );
  }
  return findDependencies([join(root, 'plugin')], name => name === 'host').map(
    folder => relative(root, folder),
  );
}

test('finds the copy of each package that Node.js would load', t => {
  const found = find(t, {
    plugin: { dependencies: { a: '1' } },
    'node_modules/a': {
      dependencies: { b: '2' },
      peerDependencies: { c: '1' },
    },
    'node_modules/a/node_modules/b': { dependencies: { a: '1' } },
    'node_modules/b': {},
    'node_modules/c': {},
  });

  assert.deepEqual(found, [
    'plugin',
    'node_modules/a',
    'node_modules/a/node_modules/b',
    'node_modules/c',
  ]);
});

test('leaves out an omitted package with its dependencies, and optional peers', t => {
  const found = find(t, {
    plugin: {
      dependencies: { host: '1' },
      peerDependencies: { b: '1' },
      peerDependenciesMeta: { b: { optional: true } },
    },
    'node_modules/host': { dependencies: { a: '1' } },
    'node_modules/a': {},
    'node_modules/b': {},
  });

  assert.deepEqual(found, ['plugin']);
});

test('fails if a required package is not installed', t => {
  const plugin = {
    optionalDependencies: { 'missing-optional': '1' },
    peerDependencies: { 'missing-peer': '1' },
  };

  assert.throws(() => find(t, { plugin }), /missing-peer is not installed/);
});
