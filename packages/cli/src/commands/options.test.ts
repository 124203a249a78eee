import { authServiceFactory } from '@backstage/backend-defaults/auth';
import { httpAuthServiceFactory } from '@backstage/backend-defaults/httpAuth';
import { permissionsServiceFactory } from '@backstage/backend-defaults/permissions';
import { CliBackend, startCliBackend } from '../__testUtils__/cliBackend';
import { ExitCode } from '../exitCodes';

let cli: CliBackend;

const create = (pipeline: string, version: string, more = '') =>
  cli.run(
    `create-version ${pipeline} --artifact app=${version} ${more}`.trim(),
  );

describe('options', () => {
  beforeAll(async () => {
    cli = await startCliBackend([
      'request',
      'edited',
      'frozen',
      'incident',
      'set',
    ]);
  });
  afterAll(() => cli.backend.stop());

  it('--request leaves one request, which --plan approves only unchanged', async () => {
    await create('request', '1.0.0', '--promote-to dev,staging');
    const promote = 'promote request prod 1.0.0';

    expect(await cli.run(`${promote} --request`)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('1.0.0 in prod: Waiting.'),
    });
    expect((await cli.run(`${promote} --request`)).code).toBe(0);
    expect((await cli.run(promote)).code).toBe(ExitCode.refused);

    const why = await cli.run('why request prod 1.0.0 --json');
    const { plan } = JSON.parse(why.stdout).stages[0].decision;
    const approve = (digest: string) =>
      cli.approve(`request prod 1.0.0 --plan ${digest}`);
    const other = plan.replace(/.$/, (last: string) => (last === '0' ? 1 : 0));
    expect((await approve(other)).code).toBe(ExitCode.refused);
    expect(await cli.promotions('request', 'prod')).toMatchObject([
      { phase: 'Pending' },
    ]);
    expect((await approve(plan)).code).toBe(0);
  });

  it('--plan confirms a request whose plan has changed', async () => {
    await create('edited', '1.0.0', '--promote-to dev,staging');
    const promote = 'promote edited prod 1.0.0 --request';
    await cli.run(promote);
    await cli.edit('edited', /true(?= } }]\n$)/, 'again');

    const { code, stderr } = await cli.run(promote);
    expect(code).toBe(ExitCode.refused);
    expect(stderr).toContain(
      'Step 1 (compose-output): deployed: true -> "again"',
    );
    const [option] = stderr.match(/--plan \S+/)!;
    expect((await cli.run(`${promote} ${option}`)).code).toBe(0);
    await cli.approve('edited prod 1.0.0');
    const [{ phase }] = await cli.promotions('edited', 'prod');
    expect(phase).not.toBe('Pending');
  });

  it('rollback --request asks for an override of a freeze', async () => {
    for (const version of ['1.0.0', '1.1.0']) {
      await create('incident', version);
      await cli.run(`promote incident dev ${version} --wait`);
    }
    await cli.backend.client.createFreeze({
      name: 'restoring',
      reason: 'The database is being restored.',
      windows: [{ from: '2020-01-01T00:00:00Z' }],
      entities: { 'metadata.name': 'incident' },
    });

    for (const flags of ['', ' --wait --timeout 5s']) {
      const refused = await cli.run(`rollback incident dev${flags}`);
      expect(refused.stderr).toContain('To request an override, add --request');
    }
    const { stdout, stderr } = await cli.run('rollback incident dev --request');
    expect(stdout + stderr).toContain('Override requested');
    expect(stdout).toContain('1.0.0 in dev: Waiting');
  });

  it('--wait waits for the window of a freeze to end', async () => {
    const { client } = cli.backend;
    const { id } = await client.createFreeze({
      name: 'incident',
      reason: 'Incident',
      windows: [{ from: '2020-01-01T00:00:00Z', to: '2999-01-01T00:00:00Z' }],
      entities: { 'metadata.name': 'frozen' },
    });
    await create('frozen', '1.0.0');
    const promote = 'promote frozen dev 1.0.0';
    expect((await cli.run(promote)).code).toBe(ExitCode.refused);

    const waiting = cli.start(`${promote} --wait`);
    await waiting.printed('in dev: Waiting');
    await client.deleteFreeze(id);

    expect((await waiting.result).code).toBe(0);
  });

  it('--with succeeds only if every member does', async () => {
    await create('set', '1.0.0', '--origin app');
    await create('set', '2.0.0', '--origin chart');
    const promote = 'promote set dev 1.0.0 --with';
    expect((await cli.run(`${promote} 2.0.0 --wait`)).code).toBe(0);
    expect(await cli.promotions('set', 'dev')).toMatchObject([
      { freight: [expect.any(String), expect.any(String)] },
    ]);

    await create('set', '3.0.0', '--origin chart --label slow=yes');
    await cli.run('promote set dev 3.0.0');
    const verifying = cli.start('promote set dev 3.0.0 --wait');
    await verifying.printed('Verifying');
    verifying.interrupt();

    const early = await cli.run(`${promote} 3.0.0 --wait --timeout 0`);
    expect(early.code).toBe(ExitCode.timedOut);
    const older = await cli.run(`${promote} 2.0.0 --wait`);
    expect(older.code).toBe(ExitCode.superseded);
  });
});

describe('a restricted token', () => {
  const read = 'promotions.pipeline.read, promotions.stage.read';
  const tokens = {
    'token-of-build': `${read}, promotions.freight.create`,
    'token-of-release': `${read}, promotions.promotion.create`,
  };
  beforeAll(async () => {
    const externalAccess = Object.entries(tokens).map(
      ([token, permission]) => ({
        type: 'static',
        options: { token, subject: token },
        accessRestrictions: [{ plugin: 'promotions', permission }],
      }),
    );
    cli = await startCliBackend(['shop'], {
      features: [
        authServiceFactory,
        httpAuthServiceFactory,
        permissionsServiceFactory,
      ],
      config: {
        permission: { enabled: true },
        backend: { auth: { externalAccess } },
      },
    });
  });
  afterAll(() => cli.backend.stop());

  it('needs only the documented permissions, and is refused without them', async () => {
    const build = '--promote-to dev --token token-of-build';
    const release = '--token token-of-release';

    expect((await create('shop', '1.0.0', release)).code).toBe(
      ExitCode.refused,
    );
    expect(await create('shop', '1.0.0', build)).toMatchObject({
      code: ExitCode.refused,
      stderr: expect.stringContaining('Version 1.0.0'),
    });
    expect(
      await cli.run(`promote shop dev 1.0.0 --wait ${release}`),
    ).toMatchObject({ code: 0 });
    const observe = '--wait-for dev --token token-of-build';
    expect((await create('shop', '1.0.0', observe)).code).toBe(0);
  });
});
