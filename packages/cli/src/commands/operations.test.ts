import { CliBackend, startCliBackend } from '../__testUtils__/cliBackend';

let cli: CliBackend;

beforeAll(async () => {
  cli = await startCliBackend([
    'frozen',
    'other',
    'skipped',
    'retracted',
    'derived',
  ]);
});
afterAll(() => cli.backend.stop());

const create = (name: string, version: string) =>
  cli.run(`create-version ${name} --artifact app=${version}`);

it('freezes the selected components for a time, and refuses a freeze that covers nothing', async () => {
  await create('frozen', '1.0.0');
  await create('other', '1.0.0');

  const mistyped = await cli.run(
    'freeze incident --environment dve --reason Outage',
  );
  const frozen = await cli.run(
    'freeze incident --environment dev --pipeline frozen --reason Outage --for 2h',
  );

  expect([mistyped.code, mistyped.stderr]).toEqual([
    2,
    expect.stringContaining('dve'),
  ]);
  expect(frozen.stdout).toMatch(/^1 stage is frozen until \d{4}/);
  expect(await cli.run('promote frozen dev 1.0.0')).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('Outage'),
  });
  expect((await cli.run('promote other dev 1.0.0')).code).toBe(0);
});

it('lets a version skip the upstream stages', async () => {
  await create('skipped', '1.0.0');
  expect((await cli.run('promote skipped staging 1.0.0')).code).toBe(3);

  await cli.run('skip-upstream skipped staging 1.0.0 --reason Urgent');

  expect((await cli.run('promote skipped staging 1.0.0 --wait')).code).toBe(0);
});

it('retracts a mistyped version, so that a lower one can follow it', async () => {
  await create('retracted', '31.2.0');
  await cli.run('promote retracted dev 31.2.0 --wait');
  await create('retracted', '3.1.2');
  expect((await cli.run('promote retracted dev 3.1.2')).code).not.toBe(0);

  await cli.run('retract retracted 31.2.0');

  expect((await cli.run('promote retracted dev 3.1.2 --wait')).code).toBe(0);
});

it('creates a version from another with one artifact replaced', async () => {
  const image = (name: string, tag: string) =>
    `--image registry.example.com/shop/${name}:${tag}`;
  await cli.run(
    `create-version derived --alias base ${image('api', '2.1.0')} ${image('web', '5.0.0')} --artifact schema=7`,
  );

  const mistyped = await cli.run(
    `create-version derived --from base ${image('wbe', '5.0.1')}`,
  );
  await cli.run(
    `create-version derived --from base --alias fix ${image('web', '5.0.1')}`,
  );

  expect([mistyped.code, mistyped.stderr]).toEqual([
    2,
    expect.stringContaining('api (image), web (image), schema (generic)'),
  ]);
  expect(
    (await cli.backend.client.getFreight('derived', 'fix')).artifacts,
  ).toMatchObject([
    { name: 'api', tag: '2.1.0' },
    { name: 'web', tag: '5.0.1' },
    { name: 'schema', version: '7' },
  ]);
});
