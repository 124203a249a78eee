import { until } from '@promotions/testkit/engine';
import { CliBackend, startCliBackend } from '../__testUtils__/cliBackend';
import { ExitCode } from '../exitCodes';

const MANUAL =
  'release gated withdraw rejected verify broken order undo stop outage race names retry marked preview'.split(
    ' ',
  );
const AUTOMATIC = ['auto', 'auto-failing', 'auto-overtaken'];

let cli: CliBackend;
beforeAll(async () => {
  cli = await startCliBackend([...MANUAL, ...AUTOMATIC, 'targets']);
});
afterAll(() => cli.backend.stop());

const create = (pipeline: string, version: string, more = '') =>
  `create-version ${pipeline} --artifact app=${version} ${more}`.trim();

describe('an open promotion', () => {
  it('is requested and withdrawn', async () => {
    await cli.run(create('withdraw', '1.0.0', '--promote-to dev,staging'));
    await cli.run('promote withdraw prod 1.0.0 --request');
    expect((await cli.run('abort withdraw prod')).stderr).toMatch(
      'prod has no running promotion. To end a pending request, use withdraw.',
    );
    expect((await cli.run('withdraw withdraw prod')).stdout).toMatch(
      /^Withdrew the promotion of 1.0.0.* to prod/,
    );
    expect(await cli.promotions('withdraw', 'prod')).toMatchObject([
      { phase: 'Aborted' },
    ]);
  });

  it('is aborted while it runs', async () => {
    const waits =
      'uses: wait-for-approval\n            id: hold\n            with: {}\n          - uses: fail';
    await cli.edit('withdraw', /uses: fail/, waits);
    await cli.run(create('withdraw', '2.0.0'));
    await cli.run('promote withdraw dev 2.0.0');

    expect((await cli.run('withdraw withdraw dev')).stderr).toMatch(
      'use abort',
    );
    expect((await cli.run('abort withdraw dev 2.0.0')).code).toBe(0);

    await until(async () => {
      const [{ phase }] = await cli.promotions('withdraw', 'dev');
      return phase === 'Aborted';
    });
  });

  it('is retried after it was aborted', async () => {
    const retried = await cli.run('retry withdraw dev --json');

    const [latest, aborted] = await cli.promotions('withdraw', 'dev');
    expect(latest).toMatchObject({ retryOf: aborted.id, phase: 'Running' });
    expect(JSON.parse(retried.stdout).stages).toMatchObject([
      { promotionId: latest.id },
    ]);
    expect((await cli.run('retry withdraw staging')).code).not.toBe(0);
  });
});

describe('retry', () => {
  const DEV = /- name: dev\n/;

  it('is refused with the reason, and waits with --wait', async () => {
    await cli.run(
      create('retry', '1.0.0', '--label broken=yes --promote-to dev'),
    );
    const gate = '      gates: [{ name: release, approval: {} }]\n';
    await cli.edit('retry', DEV, `$&${gate}`);
    // A request that never started is not the failure to retry.
    await cli.run(create('retry', '2.0.0'));
    await cli.run('promote retry dev 2.0.0 --request');
    await cli.run('withdraw retry dev');

    const refused = await cli.run('retry retry dev');
    expect(refused.code).toBe(ExitCode.refused);
    expect(refused.stderr).toMatch(/approval/);

    const waiting = cli.start('retry retry dev --wait');
    await waiting.printed('1.0.0');
    await cli.approve('retry dev 1.0.0');
    expect((await waiting.result).code).toBe(ExitCode.failed);
  });

  it('needs --force for a version that has since been rolled back', async () => {
    const STEP = /(?<=- name: staging\n.*\n +steps: ).*/;
    await cli.run(create('marked', '1.0.0', '--promote-to dev'));
    await cli.run(create('marked', '1.1.0', '--promote-to dev'));
    await cli.edit('marked', STEP, '[{ uses: fail, with: { message: No } }]');
    await cli.run('promote marked staging 1.1.0 --wait');
    await cli.run('rollback marked dev --wait');

    const refused = await cli.run('retry marked staging');

    expect(refused.code).toBe(ExitCode.refused);
    expect(refused.stderr).toMatch(/Rolled back in dev.* use retry --force/);
    expect((await cli.run('status marked')).stdout).toContain(
      '1.1.0 has since been rolled back. Release a fixed version',
    );
    await cli.run('retry marked staging --force --wait');
    expect(await cli.promotions('marked', 'staging')).toHaveLength(2);
  });
});

describe('a request whose preview fails', () => {
  it('warns the requester and the approver', async () => {
    const gate = '      gates: [{ name: release, approval: {} }]\n';
    await cli.edit('preview', /- name: dev\n/, `$&${gate}`);
    await cli.run(create('preview', '1.0.0', '--label broken=yes'));
    const warning = /Warning: This promotion is likely to fail. Step .*: yes/;

    const requested = await cli.run('promote preview dev 1.0.0 --request');
    const approved = await cli.approve('preview dev 1.0.0');

    expect(requested.stderr).toMatch(warning);
    expect(approved.stderr).toMatch(warning);
  });
});

describe('a release', () => {
  it('passes several stages in one line, and is safe to repeat', async () => {
    const line = create('release', '1.0.0', '--promote-to dev,staging');

    const first = await cli.run(`${line} --json`);
    const second = await cli.run(line);

    expect(JSON.parse(first.stdout)).toMatchObject({
      outcome: 'ok',
      version: '1.0.0',
      stages: [
        { stage: 'dev', state: 'Succeeded', promotionId: expect.any(String) },
        { stage: 'staging', state: 'Succeeded' },
      ],
    });
    expect(second).toMatchObject({
      code: 0,
      stdout: '1.0.0 is released in staging.\n',
    });
    expect(second.stderr).not.toContain('\u001b');
    const third = await cli.run(`${line} --json`);
    expect(JSON.parse(third.stdout).stages).toEqual(
      JSON.parse(first.stdout).stages,
    );
    expect(await cli.promotions('release', 'dev')).toHaveLength(1);

    await cli.run('promote release dev 1.0.0 --force --wait');
    expect(await cli.promotions('release', 'dev')).toHaveLength(2);
  });

  it('is refused without --wait, and waits for an approval with it', async () => {
    await cli.run(create('gated', '1.0.0'));
    const blocked = await cli.run('promote gated prod 1.0.0 --wait');
    expect(blocked.code).toBe(ExitCode.refused);
    expect(blocked.stderr).toContain('has not been promoted to dev yet');

    await cli.run('promote gated dev,staging 1.0.0 --wait');
    const refused = await cli.run('promote gated prod 1.0.0 --json');
    expect(refused.code).toBe(ExitCode.refused);
    expect(JSON.parse(refused.stdout)).toMatchObject({
      outcome: 'refused',
      message: expect.stringContaining('add --wait or --request'),
      decision: { verdict: 'Waiting' },
    });

    const late = await cli.run('promote gated prod 1.0.0 --wait --timeout 0');
    expect(late.code).toBe(ExitCode.timedOut);
    expect(late.stderr).toMatch(/approval.* is still pending on the server/);

    const waiting = cli.start('promote gated prod 1.0.0 --wait', {
      isTTY: true,
    });
    await waiting.printed('\r\u001b[2KWaiting');
    const approved = await cli.approve('gated prod 1.0.0');
    expect(approved.stdout).toBe('Approved 1.0.0 for prod at release.\n');
    expect((await waiting.result).code).toBe(0);
    expect(await cli.promotions('gated', 'prod')).toHaveLength(1);
  });

  it('stops waiting when an approver rejects it', async () => {
    const waiting = cli.start(
      create('rejected', '1.0.0', '--promote-to dev,staging,prod'),
    );
    await waiting.printed('in prod: Waiting');
    await cli.approve('rejected prod 1.0.0 --reject --comment No');

    const { code, stderr } = await waiting.result;
    expect(stderr).toContain('1.0.0 is blocked from prod');
    expect(code).toBe(ExitCode.refused);
  });

  it('fails with its verification, and is verified again when repeated', async () => {
    const line = create('verify', '1.0.0', '--label slow=yes --promote-to dev');
    const first = cli.start(line);
    await first.printed('Verifying');
    const logs = cli.start('logs verify dev 1.0.0 --follow --json');
    await cli.approve('verify dev 1.0.0 --reject --comment No');
    expect((await first.result).code).toBe(ExitCode.failed);
    const { stdout, stderr } = await logs.result;
    const lines = stdout.trim().split('\n');
    expect(lines.map(text => JSON.parse(text).source)).toContain('smoke');
    expect(stderr).toContain(': Failed.');

    const why = await cli.run('why verify');
    expect(why.stdout).toMatch(
      /^1.0.0 is blocked from prod. 1.0.0 is not verified in dev.*\n {2}Next: Read the log/s,
    );

    // The steps succeed, but the stage keeps its failed run.
    const forced = await cli.run('promote verify dev 1.0.0 --force --wait');
    expect(forced.code).toBe(ExitCode.failed);

    // A refused rerun is not reported as started.
    const gateway = await cli.startGateway(async ({ path }, forward) =>
      path.endsWith('/rerun')
        ? { status: 409, body: '{ "error": { "message": "Not now." } }' }
        : forward(),
    );
    const refused = await cli
      .run(`promote verify dev 1.0.0 --url ${gateway.url}`)
      .finally(() => gateway.stop());
    expect(refused).toMatchObject({ code: ExitCode.refused, stdout: '' });

    const second = cli.start(line);
    await second.printed('Verifying');
    await cli.approve('verify dev 1.0.0');
    expect((await second.result).code).toBe(0);
    expect(await cli.promotions('verify', 'dev')).toHaveLength(2);
  });

  it("reports a failed step, without the log commands in users' text", async () => {
    const label = '--label broken=##[error]disk-full';
    const released = await cli.run(
      create('broken', '1.0.0', `${label} --promote-to dev`),
    );
    const logs = await cli.run('logs broken dev');
    const status = await cli.run('status broken');

    expect(released.code).toBe(ExitCode.failed);
    for (const text of [released.stderr, logs.stdout, status.stdout]) {
      expect(text).toContain('# #[error]disk-full');
    }
    expect(status.stdout).toMatch(
      /^dev +unknown +Promotion failed +The promotion of 1.0.0/m,
    );
  });

  it('does not replace a newer version when jobs finish out of order', async () => {
    const older = create('order', '1.0.0', '--promote-to dev');
    await cli.run(older);
    await cli.run(create('order', '2.0.0', '--promote-to dev'));

    const repeated = await cli.run(older);
    expect(repeated.stderr).toContain(
      '1.0.0 is superseded by 2.0.0 in dev. To go back to it, use rollback',
    );
    expect(repeated.code).toBe(ExitCode.superseded);

    expect((await cli.run(`${older},staging`)).code).toBe(0);
    const status = await cli.run('status order --json');
    expect(JSON.parse(status.stdout).stages).toMatchObject([
      { name: 'dev', state: 'verified', versions: [{ version: '2.0.0' }] },
      { name: 'staging', versions: [{ version: '1.0.0' }] },
      { name: 'prod', state: 'empty', explanation: { status: 'Waiting' } },
    ]);
  });

  it('is repeated after drift, and waits for the target', async () => {
    const release = async () => {
      const running = cli.start(create('targets', '1.0.0', '--promote-to dev'));
      await running.printed('in dev: Deploying');
      await cli.reportDeployment('targets', '1.0.0');
      expect((await running.result).code).toBe(0);
    };
    await release();

    await cli.reportDeployment('targets', 'acme/shop:debug');
    await until(async () =>
      (await cli.run('why targets dev 1.0.0')).stdout.startsWith(
        'dev has drifted from 1.0.0: Running debug, expected 1.0.0.',
      ),
    );
    const observed = await cli.run(
      create('targets', '1.0.0', '--wait-for dev'),
    );
    expect(observed.code).toBe(ExitCode.failed);

    await release();
    expect(await cli.promotions('targets', 'dev')).toHaveLength(2);
  });

  it('is joined while it deploys, unless its version was overridden', async () => {
    // Simulates the advice, which only a health check can cause.
    const gateway = await cli.startGateway(async ({ path }, forward) => {
      const response = await forward();
      const body = String(response.body).replaceAll(
        '"kind":"wait"',
        '"kind":"removeOverride"',
      );
      return path.includes('/board') ? { ...response, body } : response;
    });
    await cli.run(create('targets', '1.1.0'));
    await cli.run('promote targets dev 1.1.0');
    await until(async () =>
      (await cli.run('why targets dev')).stdout.includes('is deploying'),
    );
    const { length } = await cli.promotions('targets', 'dev');

    await cli.run('promote targets dev 1.1.0');
    expect(await cli.promotions('targets', 'dev')).toHaveLength(length);

    await cli
      .run(`promote targets dev 1.1.0 --url ${gateway.url}`)
      .finally(() => gateway.stop());
    expect(await cli.promotions('targets', 'dev')).toHaveLength(length + 1);
  });

  it('keeps running after Ctrl-C', async () => {
    const waiting = cli.start(
      create('stop', '1.0.0', '--label slow=yes --promote-to dev'),
    );
    await waiting.printed('Verifying');
    waiting.interrupt();

    const { code, stderr } = await waiting.result;
    const [{ id, outcome }] = await cli.promotions('stop', 'dev');
    expect(code).toBe(ExitCode.interrupted);
    expect(stderr).toContain(`Promotion ${id} keeps running on the server.`);
    expect(outcome?.state).toBe('Verifying');
  });

  it.each([
    ['1.0.0', '1.0.0', ExitCode.ok],
    ['2.0.0', '3.0.0', ExitCode.superseded],
  ])('of %s notices that %s has just arrived', async (own, other, expected) => {
    const before = await cli.promotions('race', 'dev');
    const gateway = await cli.startGateway(async ({ path }, forward) => {
      if (path.endsWith('/promotions')) {
        await cli.run(create('race', other, '--promote-to dev'));
      }
      return forward();
    });

    const { code } = await cli
      .run(create('race', own, `--promote-to dev --url ${gateway.url}`))
      .finally(() => gateway.stop());

    expect(code).toBe(expected);
    expect(await cli.promotions('race', 'dev')).toHaveLength(before.length + 1);
  });

  it('survives lost responses and an outage', async () => {
    // The responses to the first two tries of each write are lost.
    const statuses = [502, 404];
    const tries = new Map<string, number>();
    const gateway = await cli.startGateway(async ({ body }, forward) => {
      const response = await forward();
      const count = tries.get(body) ?? 0;
      tries.set(body, count + 1);
      return body && count < statuses.length
        ? { status: statuses[count], body: '<html>' }
        : response;
    });

    const { code, stderr } = await cli
      .run(create('outage', '1.0.0', `--promote-to dev --url ${gateway.url}`))
      .finally(() => gateway.stop());

    expect(stderr).toContain('returned HTTP 502. Retrying.');
    expect(code).toBe(0);
    expect(await cli.promotions('outage', 'dev')).toHaveLength(1);
  });
});

describe('with automatic promotion', () => {
  const slow = '--label slow=yes';

  it('waits for upstream stages, and does not promote twice', async () => {
    const promoting = cli.start(
      create('auto', '1.0.0', `${slow} --promote-to staging`),
    );
    const observing = cli.start(
      create('auto', '1.0.0', `${slow} --wait-for staging`),
    );
    await promoting.printed('is waiting in dev');
    await cli.approve('auto dev 1.0.0');

    expect((await promoting.result).code).toBe(0);
    expect((await observing.result).code).toBe(0);
    expect(await cli.promotions('auto', 'staging')).toMatchObject([
      { trigger: 'policy' },
    ]);
  });

  it.each(['--wait-for', '--promote-to'])(
    '%s ends when the version fails upstream',
    async option => {
      const { code, stderr } = await cli.run(
        create('auto-failing', '1.0.0', `--label broken=full ${option} prod`),
      );

      expect(stderr).toContain('The promotion of 1.0.0 to dev failed');
      expect(code).toBe(ExitCode.failed);
      expect(await cli.promotions('auto-failing', 'prod')).toEqual([]);
    },
  );

  it('ends when a newer version overtakes it upstream', async () => {
    const waiting = cli.start(
      create('auto-overtaken', '1.0.0', `${slow} --wait-for prod`),
    );
    await waiting.printed('is waiting in dev');
    await cli.run(create('auto-overtaken', '2.0.0', '--promote-to dev'));

    expect((await waiting.result).code).toBe(ExitCode.superseded);
  });
});

describe('rollback', () => {
  it('returns to the last good version, which a repeated job cannot undo', async () => {
    await cli.run(create('undo', '1.0.0', '--promote-to dev'));
    expect((await cli.run('rollback undo dev')).code).toBe(ExitCode.refused);
    const job = create('undo', '2.0.0', '--promote-to dev');
    await cli.run(job);

    const first = await cli.run('rollback undo dev --wait --reason Errors');
    const repeated = await cli.run('rollback undo dev 1.0.0 --wait');
    const undone = await cli.run(job);

    expect(first.stdout).toBe('dev was rolled back to 1.0.0.\n');
    expect(repeated.code).toBe(0);
    expect(undone.stderr).toContain('use promote --force');
    expect(undone.code).toBe(ExitCode.refused);
    expect(await cli.promotions('undo', 'dev')).toMatchObject([
      { reason: 'Errors', rollback: { from: [expect.any(String)] } },
      {},
      {},
    ]);
  });
});

describe('arguments', () => {
  it('become the artifacts of a version', async () => {
    const [digest, hash] = [`sha256:${'a'.repeat(64)}`, 'b'.repeat(40)];
    const { stdout } = await cli.run(
      `create-version component:default/names --image localhost:5000/shop:1.2.0@${digest} --chart charts=oci://ghcr.io/shop:2.0.0 --commit git@example.com:team/shop.git@${hash} --commit-tag v1 --alias first --file - --json`,
      { stdin: '{ "metadata": { "risk": 1 } }' },
    );

    expect(JSON.parse(stdout)).toMatchObject({ version: '1.2.0' });
    expect(await cli.backend.client.getFreight('names', 'first')).toMatchObject(
      {
        metadata: { risk: 1 },
        artifacts: [
          { repository: 'localhost:5000/shop', tag: '1.2.0', digest },
          {
            name: 'charts',
            repository: 'oci://ghcr.io/shop',
            version: '2.0.0',
          },
          {
            repository: 'git@example.com:team/shop.git',
            commit: hash,
            tag: 'v1',
          },
        ],
      },
    );
  });

  it.each([
    ['status nope', /Pipeline not found/],
    ['why names stagin', /Did you mean `staging`/],
    ['promote names dev 9.9.9', /9\.9\.9/],
    ['promote names dev', /Missing required argument 'version'/],
    ['rollback names dev ', /An argument is empty/],
    ['promote names dev,prod 1', /require --wait/],
    ['promote names dev 1 --timeout 5', /Add a unit/],
    ['logs names prod', /Nothing has been promoted to prod/],
    ['create-version names', /Specify an artifact/],
    ['create-version names --image localhost:5000/shop', /Invalid --image/],
    [
      'create-version names --chart https://a:pw@x.test/c:1',
      /^Remove the cred/,
    ],
    ['create-version names --file missing.json', /^--file: ENOENT/],
    [create('names', '1', '--wait-for qa'), /Stages: dev, staging, prod/],
    ['status names --tokn=secret', /^Unknown option '--tokn'/],
  ])('reject %s', async (line, message) => {
    const { code, stdout } = await cli.run(`${line} --json`);

    expect(JSON.parse(stdout)).toMatchObject({
      outcome: 'usage',
      message: expect.stringMatching(message),
    });
    expect(code).toBe(ExitCode.usage);
  });
});
