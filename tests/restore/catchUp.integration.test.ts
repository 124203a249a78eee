import { until } from '@promotions/testkit/engine';
import { Company, DEFECTIVE, Stages } from './Company';

const SMOKE = "verification: { tasks: [{ uses: 'task:smoke', id: smoke }] }";

const devOnly: Stages = git => `
    - { name: dev, promotion: ${git('commit')}, ${SMOKE} }`;

const reviewed: Stages = git => `${devOnly(git)}
    - { name: prod, promotion: ${git('pull-request')} }`;

const approved: Stages = git => `${devOnly(git)}
    - { name: prod, promotion: ${git(
      'commit',
    )}, gates: [{ name: release, approval: {} }] }`;

const PIPELINES: Record<string, Stages> = {
  shop: reviewed,
  merged: reviewed,
  approved,
  unused: approved,
  paired: git => `
    - name: dev
      freight: [{ origin: api, sources: { direct: true } }, { origin: web, sources: { direct: true } }]
      promotion: ${git('commit', 'freight.origin')}
  origins: [{ name: api }, { name: web }]`,
  undone: devOnly,
  edited: devOnly,
  idle: devOnly,
  first: devOnly,
  fixed: devOnly,
  failing: devOnly,
  reported: () => `
    - { name: prod, targets: [{ name: eu }], promotion: { steps: [{ uses: compose-output }] } }`,
  silent: git => `
    - { name: dev, targets: [{ name: eu }], promotion: ${git('commit')} }`,
};

let company: Company;
let head: string | undefined;

async function mergeToProd(pipeline: string, version: string) {
  const { number, title } = await company.pullRequest(pipeline);
  // The squash drops the trailers, so only the pull request names the promotion.
  await company.github.repo.merge(number, 'squash', `${title} (#${number})`);
  await company.verified(pipeline, 'prod', version);
}

async function releaseToProd(pipeline: string, version: string) {
  await company.release(pipeline, version);
  await company.request(pipeline, 'prod', version);
  await mergeToProd(pipeline, version);
}

async function requestApproval(version: string) {
  await company.release('approved', version);
  await company.request('approved', 'prod', version);
}

async function approve(version: string) {
  await company.cli(`approve approved prod ${version}`);
  await company.verified('approved', 'prod', version);
}

async function deploy(pipeline: string, stage: string, version: string) {
  const { id } = await company.version(pipeline, version);
  await until(async () =>
    (await company.stage(pipeline, stage)).current.some(
      it => it.freight === id,
    ),
  );
  await company.report(pipeline, stage, version);
  await company.verified(pipeline, stage, version);
}

async function beforeBackup() {
  await releaseToProd('shop', '1.0.0');
  await releaseToProd('merged', '1.0.0');
  await company.release('merged', '1.1.0');
  await company.request('merged', 'prod', '1.1.0');
  await company.pullRequest('merged');
  await requestApproval('1.0.0');
  await approve('1.0.0');
  await requestApproval('1.1.0');
  await company.release('unused', '1.0.0');
  await company.cli('approve unused prod 1.0.0');
  for (const name of ['undone', 'edited', 'idle', 'failing']) {
    await company.release(name, '1.0.0');
  }
  await company.release('paired', '1.0.0', 'api');
  await company.release('paired', '5.0.0', 'web');
  await company.release('fixed', '1.0.0');
  await company.release('fixed', '1.1.0');
  await company.cli('rollback fixed dev --wait');
  await company.github.repo.commit({ 'first/dev.yaml': 'tag: 0.9.0\n' });
  await company.create('reported', '1.0.0');
  await company.create('reported', '1.1.0');
  await company.request('reported', 'prod', '1.0.0');
  await deploy('reported', 'prod', '1.0.0');
  await company.create('silent', '1.0.0');
  await deploy('silent', 'dev', '1.0.0');
}

async function afterBackup() {
  await mergeToProd('merged', '1.1.0');
  await releaseToProd('shop', '1.1.0');
  await releaseToProd('shop', '1.2.0');
  await company.release('shop', '1.3.0');
  await company.request('shop', 'prod', '1.3.0');
  await company.pullRequest('shop');
  await approve('1.1.0');
  await company.release('paired', '1.1.0', 'api');
  await company.release('paired', '5.1.0', 'web');
  await company.release('paired', '5.2.0', 'web');
  await company.release('first', '1.0.0');
  await company.create('fixed', '1.2.0');
  await company.cli('promote fixed dev 1.2.0 --wait');
  await company.release('undone', '1.1.0');
  await company.cli('rollback undone dev --wait');
  await company.release('failing', '1.1.0');
  await company.release('edited', '1.1.0');
  await company.github.repo.commit({ 'edited/dev.yaml': 'tag: 1.0.5\n' });
  await company.create('silent', '1.1.0');
  await deploy('silent', 'dev', '1.1.0');
  await company.addEmptyCommits(210);
}

const leadOf = async (pipeline: string, stage: string) => {
  const [{ kind, actions }] = (await company.stage(pipeline, stage)).findings!;
  return [kind, actions.at(0)?.kind];
};

beforeAll(async () => {
  company = await Company.start(PIPELINES);
  await beforeBackup();
  await company.backUp();
  await afterBackup();
  await company.restore();
  head = await company.github.repo.head('main');
  // Without any version, nothing shows which artifacts git names.
  await company.create('first', '1.0.0');
  await company.report('reported', 'prod', '1.1.0');
  await until(async () => !(await company.stage('merged', 'prod')).promotion);
  await company.backend.runTask('poll-desired-state');
}, 600_000);

afterAll(() => company.stop());

// The tests follow the procedure, so each continues the one before.
describe('catching up after a restore', () => {
  it('is the first advice wherever the database may be behind', async () => {
    expect(await leadOf('shop', 'prod')).toEqual([
      'unknownPromotion',
      'catchUp',
    ]);
    expect(await leadOf('approved', 'prod')).toEqual([
      'unknownPromotion',
      'catchUp',
    ]);
    expect(await leadOf('reported', 'prod')).toEqual(['drifted', 'catchUp']);
    expect(await leadOf('edited', 'dev')).toEqual([
      'changedOutside',
      'catchUp',
    ]);
    expect((await leadOf('merged', 'prod'))[1]).toBe('catchUp');
    expect((await company.cli('why shop prod')).stdout).toMatch(
      /changed prod to 1.2.0. It claims promotion \w{26}, which the database has not recorded/,
    );
  });

  it('no longer reports a pull request of the backup as open', async () => {
    const { conditions } = await company.stage('merged', 'prod');

    expect(conditions.find(it => it.type === 'PullRequestOpen')?.status).toBe(
      'Unknown',
    );
  });

  it('prints its plan, and changes nothing', async () => {
    const { code, stdout } = await company.cli('catch-up');

    expect(code).toBe(0);
    expect(
      stdout.replace(/\b[0-9a-f]{8,12}\b/g, 'HASH').replace(/http:\S+/, 'URL'),
    ).toBe(`component:default/approved
  prod: 1.0.0 -> 1.1.0 (commit HASH).

component:default/edited
  dev: 1.0.0 -> 1.1.0 (commit HASH). Automation stays paused.
  Creates 1.1.0 from what git names.

component:default/failing
  dev: 1.0.0 -> 1.1.0 (commit HASH).
  Creates 1.1.0 from what git names.

component:default/first
  dev: 0.9.0 -> 1.0.0 (commit HASH).
  Creates 0.9.0 from what git names.

component:default/fixed
  dev: 1.0.0 -> 1.2.0 (commit HASH).
  Creates 1.2.0 from what git names.

component:default/merged
  prod: 1.0.0 -> 1.1.0 (commit HASH).

component:default/paired
  dev: 1.0.0 -> 1.1.0 (commit HASH).
  dev: 5.0.0 -> 5.1.0 -> 5.2.0 (commit HASH).
  Creates 1.1.0, 5.1.0 and 5.2.0 from what git names.

component:default/reported
  prod: 1.0.0 -> 1.1.0 (reported by its targets).

component:default/shop
  dev: 1.0.0 -> 1.1.0 -> 1.2.0 -> 1.3.0 (commit HASH).
  prod: 1.0.0 -> 1.1.0 -> 1.2.0 (commit HASH).
  Creates 1.1.0, 1.2.0 and 1.3.0 from what git names.

component:default/silent
  dev: 1.0.0 -> 1.1.0 (commit HASH).
  Creates 1.1.0 from what git names.

component:default/undone
  dev: 1.0.0 -> 1.1.0 -> 1.0.0 (commit HASH). Marks 1.1.0 as rolled back. Automation stays paused.
  Creates 1.1.0 from what git names.

No promotion owns these pull requests. Close them:
  URL  Promote shop 1.3.0 to prod

Not settled:
  component:default/edited, dev: Commit HASH claims no promotion, and remains an outside change. Keep or undo it on the stage's card.
  component:default/silent, dev: eu has not reported since 1.1.0 was committed. Check what it runs, and send its event again.
  component:default/unused, prod: ada approved 1.0.0 before the backup. If that approval was withdrawn since, withdraw it again.

The database is behind in 11 pipelines. Nothing was changed. Check the plan, because anybody who can push can claim a promotion. Then run: promotions catch-up --apply HASH
Warning: git has no record of rejections, freezes, paused automation or withdrawn approvals. Repeat those made since the backup before anybody promotes.
`);
    expect(await leadOf('shop', 'prod')).toEqual([
      'unknownPromotion',
      'catchUp',
    ]);
  });

  it('refuses a plan that was not reviewed', async () => {
    const { client } = company.backend;
    const { id: pipelineId } = await client.getPipeline('shop');

    expect((await company.cli('catch-up --apply other')).code).toBe(3);
    await expect(
      client.applyCatchUp({ pipelineId, digest: 'other' }),
    ).rejects.toMatchObject({ statusCode: 409 });
  });

  it('records what is deployed, without a verification or a write', async () => {
    const { plan } = JSON.parse((await company.cli('catch-up --json')).stdout);

    const { code } = await company.cli(`catch-up --apply ${plan}`);

    expect(code).toBe(0);
    const { status } = await company.version('shop', '1.2.0');
    expect(Object.keys(status.currentlyIn)).toEqual(['prod']);
    expect(status.verifiedIn).toEqual({});
    expect(await company.stage('shop', 'prod')).not.toHaveProperty('run');
    for (const name of ['shop', 'merged', 'approved', 'reported']) {
      const { findings } = await company.stage(name, 'prod');
      expect(findings!.map(it => it.kind).sort()).toEqual([
        'adopted',
        'allPaused',
      ]);
    }
    expect((await company.stage('shop', 'dev')).holds).toEqual([]);
    expect((await company.stage('silent', 'dev')).serving).toMatchObject({
      freight: [(await company.version('silent', '1.1.0')).id],
      source: 'git',
    });
    expect(await company.github.repo.head('main')).toBe(head);
    expect(await company.pullRequest('shop')).toMatchObject({ state: 'open' });
  });

  it('is in the change log', async () => {
    const { items } = await company.backend.client.listChangeLog({
      entityRef: 'component:default/merged',
    });

    expect(items[0]).toMatchObject({
      stage: 'prod',
      versions: ['1.1.0'],
      actor: expect.any(String),
      message: expect.stringContaining('was adopted in prod after a restore'),
    });
  });

  it('has nothing to adopt a second time', async () => {
    const { stdout } = await company.cli('catch-up');

    expect(stdout).toContain('Nothing to adopt.');
    expect(stdout).toContain('remains an outside change');
  });

  it('deploys nothing when automation resumes', async () => {
    await company.restart();
    await company.backend.runTask('poll-desired-state');

    expect(await company.stage('undone', 'dev')).toMatchObject({
      holds: [{ reason: 'It went back to 1.0.0 after the backup.' }],
    });
    const { status } = await company.version('undone', '1.1.0');
    expect(status.rolledBackFrom).toHaveProperty('dev');
    expect(await company.stage('edited', 'dev')).toMatchObject({
      holds: [{ cause: 'outsideChange' }],
      desired: [{ value: '1.0.5' }],
    });
    expect((await company.cli('why shop prod 1.3.0')).stdout).toContain(
      'No origin lists',
    );
    expect(await company.github.repo.head('main')).toBe(head);
  });

  it('offers an adopted version to Roll back', async () => {
    expect((await company.stage('shop', 'prod')).rollback?.freight).toBe(
      (await company.version('shop', '1.1.0')).id,
    );
  });

  it('offers the version that a lost first promotion replaced', async () => {
    expect((await company.stage('first', 'dev')).rollback?.freight).toBe(
      (await company.version('first', '0.9.0')).id,
    );
  });

  it('verifies an adopted version that is promoted again', async () => {
    await company.create('shop', '1.3.0');
    expect((await company.cli('why shop prod 1.3.0')).stdout).toContain(
      'To verify 1.3.0, promote it to dev again',
    );

    expect(await company.cli('promote shop dev 1.3.0 --wait')).toMatchObject({
      code: 0,
    });

    const { status } = await company.version('shop', '1.3.0');
    expect(status.verifiedIn).toHaveProperty('dev');
    expect(status).not.toHaveProperty('baselineOf');
    expect((await company.stage('shop', 'dev')).holds).toEqual([]);
    expect(await company.github.repo.head('main')).toBe(head);
  });

  it('keeps a pause when an adopted version is verified', async () => {
    expect((await company.cli('promote undone dev 1.0.0 --wait')).code).toBe(0);

    expect((await company.stage('undone', 'dev')).holds).toHaveLength(1);
    const { status } = await company.version('undone', '1.0.0');
    expect(status.baselineOf?.dev).toBeUndefined();
  });

  it('releases the next version', async () => {
    await company.github.repo.close((await company.pullRequest('shop')).number);

    await releaseToProd('shop', '1.4.0');

    expect(await company.github.repo.file('shop/prod.yaml')).toContain('1.4.0');
    expect(await leadOf('shop', 'prod')).toEqual([
      'committed',
      'checkWorkloads',
    ]);
  });

  it('notices a revert of an adopted version', async () => {
    await company.github.repo.commit({ 'merged/prod.yaml': 'tag: 1.0.0\n' });
    await company.backend.runTask('poll-desired-state');

    expect(await leadOf('merged', 'prod')).toEqual(['changedOutside', 'keep']);
  });

  it('lets no policy go back to an adopted version, or past it', async () => {
    await company.create('failing', DEFECTIVE);

    const refusal = await until(async () =>
      (await company.stage('failing', 'dev')).findings!.find(
        it => it.kind === 'rollbackRefused',
      ),
    );

    expect(refusal.summary).toContain('1.1.0 was adopted after a restore');
    expect((await company.cli('rollback failing dev --wait')).code).toBe(0);
    expect(await company.github.repo.file('failing/dev.yaml')).toContain(
      '1.1.0',
    );
  });

  it('grants nothing to a commit that claims a promotion', async () => {
    const message = `Hotfix\n\nPromotion-Step: ${'7'.repeat(26)}/push`;
    await company.github.repo.commit(
      { 'idle/dev.yaml': 'tag: 6.6.6\n' },
      { message },
    );
    await company.backend.runTask('poll-desired-state');

    expect(await leadOf('idle', 'dev')).toEqual([
      'unknownPromotion',
      'catchUp',
    ]);
    expect(await company.stage('idle', 'dev')).toMatchObject({
      current: [{ freight: (await company.version('idle', '1.0.0')).id }],
      holds: [{ cause: 'outsideChange' }],
    });
  });

  it('marks the claimed version if the stage is rolled back instead', async () => {
    await company.create('idle', '6.6.6');

    expect((await company.cli('rollback idle dev 1.0.0 --wait')).code).toBe(0);

    const { status } = await company.version('idle', '6.6.6');
    expect(status.rolledBackFrom).toHaveProperty('dev');
  });
});
