import { CliBackend, startCliBackend } from '../__testUtils__/cliBackend';

let cli: CliBackend;

beforeAll(async () => {
  cli = await startCliBackend(['shop']);
});
afterAll(() => cli.backend.stop());

it('names the artifact that changed if the first one did not', async () => {
  const { run, backend } = cli;
  const create = 'create-version shop --promote-to dev --artifact api=1.0.0';
  await run(`${create} --artifact web=7.0.0 --alias first`);
  const created = await run(`${create} --artifact web=7.1.0 --json`);

  expect(JSON.parse(created.stdout).version).toBe('1.0.0');
  expect((await run('status shop')).stdout).toMatch(/dev +1.0.0 \(web 7.1.0\)/);
  expect(
    await backend.client.getFreight('shop', '1.0.0 (web 7.0.0)'),
  ).toMatchObject({ alias: 'first' });
  expect(await run('rollback shop dev --wait')).toMatchObject({
    stdout: expect.stringContaining('1.0.0 (web 7.0.0)'),
    stderr: expect.stringContaining('marks 1.0.0 (web 7.1.0) as rolled back'),
  });
});
