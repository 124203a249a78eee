import { until } from '@promotions/testkit/engine';
import {
  GuardedPipeline,
  PROD_TOKEN,
  startGuardedPipeline,
} from './__testUtils__/GuardedPipeline';

/**
 * Beside a protected environment, a stage that no environment owns is refused before it
 * starts. Without the approval it starts, and reaches the checks of the push.
 */
const UNPROTECTED = { approval: false };

let world: GuardedPipeline;
afterEach(() => world.stop());

/** Hides a value from the document, so that `dev` belongs to no environment. */
const hidden = (text: string) =>
  `\${{ freight.version == "" ? "other" : "${text}" }}`;
const PROD_FILE = `${hidden('prod')}/version`;
const REFUSED = /prod\/version .* belongs to the environment production/;

const push = (branch: string) => ({
  uses: 'git-push',
  with: { targetBranch: hidden(branch) },
});
const tag = (name: string) => ({
  uses: 'git-tag',
  with: { tag: hidden(name) },
});
const clone = (branch?: string) => ({
  uses: 'git-clone',
  with: { url: world.github.cloneUrl, branch },
});
const refs = () => world.repo.git('for-each-ref');

let versions = 0;
async function promoteDev(...steps: object[]) {
  await world.edit([{ name: 'dev', promotion: { steps } }]);
  return world.promote('dev', `1.0.${versions++}`);
}

describe('when production owns a directory on every branch', () => {
  beforeEach(async () => {
    world = await startGuardedPipeline(UNPROTECTED);
  });

  it('another stage cannot publish a change to it with a tag, but can tag its own', async () => {
    const before = await refs();
    const refused = await promoteDev(
      ...world.commitSteps(PROD_FILE, '6.6.6'),
      tag('v9'),
    );
    expect(refused.message).toMatch(REFUSED);
    expect(await refs()).toBe(before);

    await promoteDev(...world.commitSteps('dev/version', '1'), tag('v1'));
    expect(await world.repo.file('dev/version', 'v1')).toBe('1');
  });

  it('another stage cannot push a change to it that a later commit reverts', async () => {
    const [, ...revert] = world.commitSteps(PROD_FILE, '0');
    const { message } = await promoteDev(
      ...world.commitSteps(PROD_FILE, '6.6.6'),
      ...revert,
      push('main'),
    );
    expect(message).toMatch(REFUSED);
  });

  it('no branch name can force a push or delete a branch', async () => {
    await world.repo.commit(
      { 'prod/version': '1' },
      { branch: 'other', from: 'main' },
    );
    const before = await refs();
    for (const branch of ['+other', ':other', '--delete', 'x:other']) {
      await promoteDev(clone(), push(branch));
    }
    expect((await refs()).split('\n')).toEqual(
      expect.arrayContaining(before.split('\n')),
    );
  });

  it("another stage's clean-up does not close a pull request of production", async () => {
    const open = {
      uses: 'git-open-pr',
      with: {
        repository: world.github.cloneUrl,
        sourceBranch: 'release',
        targetBranch: 'main',
        title: 'Release',
      },
    };
    const steps = [
      ...world.commitSteps('prod/version', '1'),
      push('release'),
      open,
    ];
    await world.edit([{ name: 'prod', promotion: { steps } }]);
    await world.promote('prod', '2.0.0');

    const fail = { uses: 'fail', with: { message: 'Clean up.' } };
    expect((await promoteDev(open, fail)).message).toMatch(/Clean up/);
    expect(world.repo.openPulls('release')).toHaveLength(1);
  });

  it('a preview of production writes nothing', async () => {
    const url = `${world.server.url}/prod/deploy`;
    const before = await refs();
    const { id: freight } = await world.client.createFreight(world.id, {
      artifacts: [{ kind: 'generic', name: 'app', version: '1.0.0' }],
    });
    for (const last of [
      { uses: 'git-push' },
      { uses: 'git-tag', with: { tag: 'v9' } },
      { uses: 'http', with: { url, method: 'PUT' } },
    ]) {
      const steps = [...world.commitSteps('prod/version', '6.6.6'), last];
      await world.edit([{ name: 'prod', promotion: { steps } }]);
      const request = { stage: 'prod', freight };
      const preview = await world.client.previewPromotion(world.id, request);
      expect(JSON.stringify(preview)).toContain('6.6.6');
      await world.client.createPromotion(world.id, {
        ...request,
        dryRun: true,
      });
    }
    expect(await refs()).toBe(before);
    expect(world.requests()).toEqual([]);
  });

  it('conditions and check gates can only read', async () => {
    const config = { url: `${world.server.url}/prod/deploy`, method: 'POST' };
    const stage = { name: 'dev', targets: [{ name: 'eu' }] };
    for (const more of [
      { conditions: [{ type: 'Healthy', uses: 'http', with: config }] },
      { gates: [{ check: { uses: 'http', with: config } }] },
    ]) {
      await expect(world.edit([{ ...stage, ...more }])).rejects.toThrow(/HEAD/);
    }
  });

  it('a condition that names its secret joins production, and may send it to any granted host', async () => {
    const config = {
      url: `${world.server.url}/elsewhere`,
      headers: { authorization: '${{ secrets.prod_token }}' },
    };
    const conditions = [{ type: 'Healthy', uses: 'http', with: config }];
    await world.edit([{ name: 'dev', targets: [{ name: 'eu' }], conditions }]);

    const { headers } = await until(() => world.server.recorded[0]);
    expect(headers.authorization).toBe(PROD_TOKEN);
    const { stages } = await world.client.getBoard(world.id);
    expect(stages[0].environment?.name).toBe('production');
  });
});

describe('when production owns a directory on some branches and tags', () => {
  beforeEach(async () => {
    world = await startGuardedPipeline({
      ...UNPROTECTED,
      owns: [{ branches: ['main', 'release/*', 'v*'], paths: ['prod'] }],
    });
    await world.repo.commit(
      { 'prod/version': '6.6.6' },
      { branch: 'draft', from: 'main' },
    );
  });

  it('another stage cannot create one of them from an unguarded branch', async () => {
    const before = await refs();
    for (const step of [tag('v9'), push('release/9')]) {
      expect((await promoteDev(clone('draft'), step)).message).toMatch(REFUSED);
    }
    expect(await refs()).toBe(before);
    expect((await promoteDev(clone(), tag('v1'))).phase).toBe('Succeeded');
  });

  it('another stage cannot open or merge a pull request that changes the directory', async () => {
    const repository = world.github.cloneUrl;
    const open = (sourceBranch: string) => ({
      uses: 'git-open-pr',
      with: { repository, sourceBranch, targetBranch: 'main', title: 'Change' },
    });
    expect((await promoteDev(open('draft'))).message).toMatch(REFUSED);
    expect(world.repo.openPulls('draft')).toEqual([]);

    await world.repo.commit(
      { 'dev/version': '1' },
      { branch: 'harmless', from: 'main' },
    );
    expect((await promoteDev(open('harmless'))).phase).toBe('Succeeded');
    await world.repo.commit(
      { 'prod/version': '6.6.6' },
      { branch: 'harmless' },
    );
    const [{ number }] = world.repo.openPulls('harmless');
    const merge = { uses: 'git-merge-pr', with: { repository, number } };
    expect((await promoteDev(merge)).message).toMatch(REFUSED);
    expect(await world.repo.file('prod/version')).toBe('0');
  });
});
