import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, test } from 'node:test';
import { ensurePrograms, findProgram } from './programs.mjs';

let bin;
beforeEach(() => {
  bin = fs.mkdtempSync(join(tmpdir(), 'promotions-programs-'));
  process.env.PATH = bin;
});
afterEach(() => fs.rmSync(bin, { recursive: true }));

const addProgram = (name, script = '') =>
  fs.writeFileSync(join(bin, name), `#!/bin/sh\n${script}`, { mode: 0o755 });

test('names all missing programs and one command that installs them', () => {
  addProgram('curl');
  assert.throws(
    () => ensurePrograms(['curl', 'docker-registry', 'openssl', 'helm']),
    ({ message }) => {
      assert.match(
        message,
        /^Missing programs: docker-registry, openssl, helm\./,
      );
      assert.match(
        message,
        /\n {2}.*apt-get install .* docker-registry openssl && .*micro.*\n/,
      );
      return true;
    },
  );
});

test('uses the programs on the PATH if micromamba is missing', () => {
  addProgram('helm');
  ensurePrograms(['helm']);
  assert.equal(findProgram('helm'), join(bin, 'helm'));
});

test('installs pinned packages once and prefers them (simulated micromamba)', () => {
  const folder = join(bin, 'programs');
  addProgram('helm');
  addProgram(
    'micromamba',
    `echo "$@" >> "${bin}/calls"; /bin/mkdir -p "${folder}/bin"; /bin/cp "${bin}/helm" "${folder}/bin"`,
  );

  ensurePrograms(['helm'], folder);
  ensurePrograms(['helm'], folder);

  assert.equal(findProgram('helm'), join(folder, 'bin/helm'));
  assert.match(
    fs.readFileSync(join(bin, 'calls'), 'utf8'),
    /^create .* conda-forge( [\w-]+=\d+\.\d+\.\d+)+\n$/,
  );
});
