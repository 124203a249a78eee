import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { fromRoot, root } from '../root.mjs';
import { publishedPackages } from './packages.mjs';
import { setVersion, versionEdits } from './version.mjs';

const manifest = version =>
  `{\n  "version": "${version}",\n  "dependencies": { "yaml": "1.0.0" }\n}\n`;
const page = version =>
  `Since 1.0.0: npx @promotions/cli@${version}, or @promotions/a-b@^${version}.\n`;

function createRepository(t, files) {
  const folder = fs.mkdtempSync(join(tmpdir(), 'promotions-version-'));
  t.after(() => fs.rmSync(folder, { recursive: true }));
  for (const [file, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, file)), { recursive: true });
    fs.writeFileSync(join(folder, file), text);
  }
  execFileSync('git', ['init', '--quiet'], { cwd: folder });
  execFileSync('git', ['add', '.'], { cwd: folder });
  return folder;
}

test('sets the version in the manifests and the manual', t => {
  const files = version => ({
    'package.json': manifest(version),
    'bench/package.json': manifest(version),
    'plugins/a/package.json': manifest(version),
    'docs/guides/a.md': page(version),
    'plugins/a/fixture/package.json': manifest('1.0.0'),
  });
  const folder = createRepository(t, files('1.0.0'));

  setVersion(folder, '1.1.0-rc.1');
  setVersion(folder, '1.1.0');

  for (const [file, text] of Object.entries(files('1.1.0'))) {
    assert.equal(fs.readFileSync(join(folder, file), 'utf8'), text);
  }
});

test('rejects text that is not a version', () => {
  for (const text of [undefined, 'v1.0.0', '1.0', '1.01.0']) {
    assert.throws(() => setVersion(root, text), /is not a version/);
  }
});

test('the repository names one version', () => {
  const { version } = JSON.parse(fs.readFileSync(fromRoot('package.json')));

  assert.deepEqual(
    versionEdits(root, version).map(({ file }) => file),
    [],
  );
});

// They share the /internal entry points, which can change in any version.
test('the packages depend on exactly their own version of each other', () => {
  const ranges = publishedPackages()
    .flatMap(({ dependencies = {} }) => Object.entries(dependencies))
    .filter(([name]) => name.startsWith('@promotions/'))
    .map(([, range]) => range);

  assert.deepEqual([...new Set(ranges)], ['workspace:*']);
});
