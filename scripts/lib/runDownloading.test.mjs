import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fromRoot } from './root.mjs';
import { runDownloading } from './runDownloading.mjs';

/** Without it, Corepack runs Yarn 1 outside of the repository. */
const { packageManager } = JSON.parse(
  fs.readFileSync(fromRoot('package.json')),
);

const MANIFEST = { name: 'small', version: '1.0.0' };

/**
 * Runs Yarn against a registry with one state per attempt: `down`, or an HTTP
 * status.
 */
async function install(t, states) {
  const cwd = fs.mkdtempSync(join(tmpdir(), 'promotions-download-'));
  t.after(() => fs.rmSync(cwd, { recursive: true }));
  const write = (file, text) => fs.writeFileSync(join(cwd, file), text);
  fs.mkdirSync(join(cwd, 'package'));
  write('package/package.json', JSON.stringify(MANIFEST));
  write(
    'package.json',
    JSON.stringify({ packageManager, dependencies: { small: '1.0.0' } }),
  );
  write('yarn.lock', '');
  const archive = execFileSync('tar', ['-czf', '-', 'package'], { cwd });

  let attempt = 0;
  const registry = createServer(({ url, headers }, response) => {
    const dist = { tarball: `http://${headers.host}/small/-/small-1.0.0.tgz` };
    const versions = { '1.0.0': { ...MANIFEST, dist } };
    // Yarn refuses a version that is new, or whose age is unknown.
    const time = { '1.0.0': '2020-01-01T00:00:00Z' };
    response
      .writeHead(states[attempt])
      .end(url.endsWith('.tgz') ? archive : JSON.stringify({ versions, time }));
  });
  t.after(() => registry.close());
  await once(registry.listen(0, '127.0.0.1'), 'listening');
  const { port } = registry.address();
  // The local port of an open connection refuses connections and cannot be
  // reassigned.
  const held = connect({ port, host: '127.0.0.1', localAddress: '127.0.0.1' });
  t.after(() => held.destroy());
  await once(held, 'connect');
  const refusing = held.localPort;

  const lines = [];
  const succeeded = await runDownloading('yarn', ['install'], {
    cwd,
    env: {
      ...process.env,
      YARN_ENABLE_IMMUTABLE_INSTALLS: 'false',
      YARN_ENABLE_TELEMETRY: 'false',
      YARN_GLOBAL_FOLDER: join(cwd, 'global'),
      YARN_HTTP_RETRY: '1',
      get YARN_NPM_REGISTRY_SERVER() {
        const isDown = states[attempt] === 'down';
        return `http://127.0.0.1:${isDown ? refusing : port}`;
      },
      YARN_UNSAFE_HTTP_WHITELIST: '127.0.0.1',
    },
    pauses: states.slice(1).map(() => 0),
    print: line => {
      lines.push(line);
      if (line.includes('Retrying in')) {
        attempt += 1;
      }
    },
  });
  return { succeeded, attempts: attempt + 1, output: lines.join('\n') };
}

test('installs once the registry is back', async t => {
  const { succeeded, attempts, output } = await install(t, ['down', 503, 200]);
  assert.equal(succeeded, true, output);
  assert.equal(attempts, 3);
});

test('reports briefly that the registry is unreachable', async t => {
  const { succeeded, output } = await install(t, ['down', 'down']);
  assert.equal(succeeded, false);
  assert.match(output, /Check your network and proxy\.$/);
  assert.ok(output.length < 20_000, `${output.length} characters`);
});

test('does not retry for a package that does not exist', async t => {
  const { succeeded, output } = await install(t, [404, 200]);
  assert.equal(succeeded, false);
  assert.match(output, /Package not found/);
});
