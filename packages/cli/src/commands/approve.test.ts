import { CliBackend, startCliBackend } from '../__testUtils__/cliBackend';

let cli: CliBackend;

beforeAll(async () => {
  cli = await startCliBackend(['shop']);
});
afterAll(() => cli.backend.stop());

it('warns that an approval closes a pull request', async () => {
  await cli.run('create-version shop --artifact app=1.0.0');
  await cli.run('create-version shop --artifact app=2.0.0');
  const { id } = await cli.backend.client.getFreight('shop', '1.0.0');
  const at = new Date().toISOString();
  const waitingForMerge = {
    promotion: {
      stage: 'prod',
      phase: 'Running',
      freight: [id],
      startedAt: at,
    },
    conditions: [
      {
        stage: 'prod',
        type: 'PullRequestOpen',
        status: 'True',
        source: 'promotion:git-wait-for-pr',
        observedAt: at,
      },
    ],
  };
  const gateway = await cli.startGateway(async (_, forward) => {
    const response = await forward();
    const body = JSON.parse(String(response.body));
    Object.assign(body.stages?.at(-1) ?? {}, waitingForMerge);
    return { ...response, body: JSON.stringify(body) };
  });
  const approve = (args: string) =>
    cli.approve(`shop prod ${args} --url ${gateway.url}`);
  try {
    expect(await approve('2.0.0')).toMatchObject({
      code: 0,
      stderr: expect.stringContaining(
        'it stops the promotion of 1.0.0 to prod and closes its pull request.',
      ),
    });
    expect(await approve('2.0.0 --reject --comment no')).toMatchObject({
      code: 0,
      stderr: '',
    });
  } finally {
    await gateway.stop();
  }
});
