import { TestServer } from '@promotions/testkit/net';
import { execFileSync } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import manifest from '../package.json';
import { useBundle } from './__testUtils__/useBundle';
import { runCli } from './__testUtils__/runCli';
import { ExitCode } from './exitCodes';
import { builtInKinds } from './validate/builtInKinds';

const bundle = useBundle();

it("contains nothing of Backstage's backend, and needs no dependencies", async () => {
  const notices = await readFile(
    join(bundle.folder, 'THIRD_PARTY_NOTICES.txt'),
    'utf8',
  );
  const bundled = Array.from(
    notices.matchAll(/^== (\S+)/gm),
    match => match[1],
  );
  const backend =
    /^(@backstage\/.*(backend|-node$)|express$|knex$|pg(-|$)|better-sqlite3$|winston$|@kubernetes\/|@octokit\/)/;

  expect(bundled).toContain('commander');
  expect(notices).toContain('Permission is hereby granted');
  expect(bundled.filter(name => backend.test(name))).toEqual([]);
  expect(bundled).not.toContain('ajv');
  expect(manifest).not.toHaveProperty('dependencies');
});

it('prints its version and commit', async () => {
  const { stdout } = await bundle.run(['--version'], {});

  const commit = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: __dirname });
  expect(stdout).toBe(
    `${manifest.version} (commit ${String(commit).trim()})\n`,
  );
});

it('reports a signal as an interruption', async () => {
  let interrupt = () => false;
  const server = await TestServer.start(() => {
    interrupt();
    return undefined;
  });
  const running = bundle.run(['status', 'shop', '--json'], {
    PROMOTIONS_URL: server.url,
  });
  interrupt = () => running.child.kill('SIGINT');

  await expect(running.finally(() => server.stop())).rejects.toMatchObject({
    code: ExitCode.interrupted,
    stdout: '{"outcome":"interrupted","message":"Interrupted."}\n',
  });
});

it('keeps its exit code if the reader of its errors has stopped', async () => {
  const running = bundle.run(['unknown'], {});
  running.child.stderr?.destroy();

  await expect(running).rejects.toMatchObject({ code: ExitCode.usage });
});

it('reports a usage error of a command from the second bundle', async () => {
  await expect(bundle.run(['validate', 'none.yaml'], {})).rejects.toMatchObject(
    {
      code: ExitCode.usage,
      stderr: 'Cannot read none.yaml: it does not exist.\n',
    },
  );
});

it('tries a pipeline with the real steps, which edit a large file in a worker', async () => {
  const cwd = await mkdtemp(join(tmpdir(), 'gitops-'));
  const values = `image: acme/shop:1.0.0\n${'# Padding\n'.repeat(4000)}`;
  await writeFile(join(cwd, 'prod.yaml'), values);
  execFileSync('git', ['init', '--quiet'], { cwd });
  execFileSync('git', ['add', '.'], { cwd });
  const options = ['-o', cwd, '--repository', 'https://git.example.com/a'];

  const { stdout } = await bundle
    .run(['init', 'shop', cwd, ...options], {
      PATH: process.env.PATH,
    })
    .finally(() => rm(cwd, { recursive: true }));

  expect(stdout).toContain('+ image: acme/shop:999.0.0-trial');
});

it('ships the JSON Schema of the built-in steps and sources', async () => {
  const shipped = await readFile(
    join(bundle.folder, 'pipeline.schema.json'),
    'utf8',
  );

  expect(shipped).toBe((await runCli(['schema'])).stdout);
});

it('validates like the source, although steps have lost their implementations', async () => {
  const file = join(bundle.folder, 'promotions.yaml');
  const steps = [
    ...[...builtInKinds().steps.keys()].map(uses => ({ uses })),
    { uses: 'wait-for-condition', with: { type: 'Up', stage: 'dve' } },
    { uses: 'git-clone', with: { url: 'git@example.com:a.git' } },
    { uses: 'git-commit', with: { message: '${{ secrets.token }}' } },
  ];
  const spec = { stages: [{ name: 'dev', promotion: { steps } }] };
  await writeFile(file, JSON.stringify({ spec }));
  const { code, stdout } = await runCli(['validate', file]);

  await expect(bundle.run(['validate', file], {})).rejects.toMatchObject({
    code,
    stdout,
  });
});

it('validates configuration like the source, with readers that no other command loads', async () => {
  const file = join(bundle.folder, 'app-config.yaml');
  const promotions = {
    environments: [{ name: 'a', owners: ['group:a'] }],
    grants: [{ name: 'a', entities: { kind: 'API' }, environments: ['b'] }],
    senders: [{ name: 'a', secrets: ['${SECRET}'] }],
    git: { cache: { maxBytes: 'all' } },
    helm: { timeout: 'P1D' },
  };
  await writeFile(file, JSON.stringify({ promotions }));
  const { code, stdout } = await runCli(['validate', file]);
  const withReaders = [];
  for (const name of await readdir(bundle.folder)) {
    const text = await readFile(join(bundle.folder, name), 'utf8');
    if (text.includes('promotions.queue.listen')) {
      withReaders.push(name);
    }
  }

  await expect(bundle.run(['validate', file], {})).rejects.toMatchObject({
    code,
    stdout,
  });
  expect(withReaders).toEqual(['validateConfig.mjs']);
});
