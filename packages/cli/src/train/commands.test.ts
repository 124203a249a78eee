import { mockCredentials } from '@backstage/backend-test-utils';
import { Train } from '@promotions/backstage-plugin-promotions-common';
import { CliBackend, startCliBackend } from '../__testUtils__/cliBackend';

// The first test plays four trains.
jest.setTimeout(120_000);

const NAMES = ['db', 'api', 'web', 'shop', 'cart'];
const AS_RITA = `--token ${mockCredentials.user.token('user:default/rita')}`;

let cli: CliBackend;

beforeAll(async () => {
  cli = await startCliBackend(NAMES);
});
afterAll(() => cli.backend.stop());

async function build(
  name: string,
  version: string,
  labels?: Record<string, string>,
) {
  await cli.backend.client.createFreight(name, {
    artifacts: [{ kind: 'generic', name: 'app', version }],
    labels,
  });
}

async function runJson(line: string) {
  const { code, stdout } = await cli.run(`train ${line} --json`);
  return { code, ...(JSON.parse(stdout) as { train: Train; message: string }) };
}

it('stops at a failure with exit code 1, names the remedies, takes a fix, and rolls back', async () => {
  const create =
    'train create --pipeline db --pipeline api --wave api=2 --to dev';
  await build('db', '1.0.0');
  await build('api', '1.0.0');
  expect((await cli.run(`${create} --wait`)).code).toBe(0);
  await build('db', '2.0.0');
  await build('api', '2.0.0', { broken: 'No disk.' });

  const plan = await cli.run(`${create} --dry-run`);
  expect(plan.stdout).toMatch(
    /^1 +db +dev +1\.0\.0 +2\.0\.0 +Included\s+2 +api/m,
  );
  const stopped = await cli.run(`${create} --wait`);
  const { id } = (await runJson('status')).train;
  expect(stopped.code).toBe(1);
  expect(stopped.stderr).toMatch(/Partly released\. Stopped at api: .*No disk/);
  expect(stopped.stderr).toContain(
    `promotions train continue ${id} --set api=<version>`,
  );

  await build('api', '2.0.1');
  expect(await runJson(`continue ${id} --set api=2.0.1 --wait`)).toMatchObject({
    code: 0,
    train: { state: 'released' },
  });

  const { code, train: undo } = await runJson(`rollback ${id} --wait`);
  expect([
    code,
    ...undo.members.map(it => `${it.pipeline.name} ${it.freight[0].version}`),
  ]).toEqual([0, 'api 1.0.0', 'db 1.0.0']);
});

it('continues a released train, waits for its approval, and binds the approval to the plan', async () => {
  await build('web', '1.0.0');
  let { train } = await runJson('create --pipeline web --to dev --wait');
  ({ train } = await runJson(`create --after ${train.id} --to staging --wait`));

  const waiting = await runJson(
    `create --after ${train.id} --to prod --wait --timeout 1s`,
  );
  expect(waiting).toMatchObject({ code: 4, train: { state: 'waiting' } });

  const { id } = waiting.train;
  const [, command] = /run: promotions (.*)/.exec(
    (await cli.run(`train status ${id} ${AS_RITA}`)).stdout,
  )!;
  expect(
    (await cli.run(`train approve ${id} --plan other ${AS_RITA}`)).code,
  ).toBe(3);
  expect((await cli.run(`${command} --wait ${AS_RITA}`)).stdout).toContain(
    'Released to prod.',
  );
});

it('refuses with exit code 3 while a member needs a choice', async () => {
  await build('shop', '1.0.0');

  const { code, stderr } = await cli.run(
    'train create --pipeline shop --pipeline cart --to dev',
  );

  expect([code, stderr]).toEqual([
    3,
    expect.stringContaining('has no version yet'),
  ]);
  expect(await cli.promotions('shop', 'dev')).toEqual([]);
});

it.each([
  ['--to dev', 'Specify one of --system, --pipeline and --after.'],
  ['--to dev --pipeline db --set db', 'needs a component and a value'],
  ['--to dev --system unknown', 'no component of unknown has a pipeline'],
])(
  'explains the usage error in `train create %s`',
  async (options, message) => {
    const { code, stderr } = await cli.run(`train create ${options}`);

    expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
  },
);
