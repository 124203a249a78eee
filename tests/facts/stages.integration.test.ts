import { until } from '@promotions/testkit/engine';
import { reportDeployment } from '@promotions/testkit/http';
import { Shop, startShop, writeToGit } from './Shop';

const CLUSTER = { name: 'cluster', secret: 'the-secret-of-the-cluster' };

let shop: Shop;
let git: string;

const regions = (...names: string[]) => ({
  stages: [
    {
      name: 'prod',
      targets: names.map(name => ({ name })),
      requiredTargets: 'all',
      promotion: { steps: writeToGit(git, '${{ freight.version }}') },
    },
  ],
});

const paused = (file: string) => ({
  stages: [
    {
      name: 'prod',
      promotion: {
        steps: [
          { uses: 'wait-for-approval', with: {} },
          { uses: 'git-clone', with: { url: git } },
          {
            uses: 'file-write',
            with: { path: file, content: 'version: 1.0.0' },
          },
          { uses: 'git-commit', with: { message: 'Release' } },
          { uses: 'git-push' },
        ],
      },
    },
  ],
});

beforeAll(async () => {
  shop = await startShop({
    pipelines(addresses) {
      git = addresses.git;
      const promotion = { steps: writeToGit(git, '${{ freight.version }}') };
      const gates = [{ name: 'release', approval: {} }];
      return {
        regions: regions('eu'),
        leaving: paused('leaving/prod.yaml'),
        reverted: {
          stages: ['staging', 'prod'].map(name => ({ name, promotion })),
        },
        rejected: { stages: [{ name: 'prod', gates, promotion }] },
      };
    },
    config: () => ({
      // Only a promotion can notice a commit.
      discovery: { interval: '1h' },
      senders: [{ name: CLUSTER.name, secrets: [CLUSTER.secret] }],
      environments: [
        {
          name: 'production',
          owns: { repositories: [{ url: git, paths: ['leaving'] }] },
        },
      ],
    }),
  });
});
afterAll(() => shop?.stop());

it('does not call a version released while a new target lacks it', async () => {
  const report = (target: string) =>
    reportDeployment(shop.backend.url, CLUSTER, {
      entityRef: 'component:default/regions',
      stage: 'prod',
      target,
      revision: '1.0.0',
    });
  const release = async (target: string) => {
    const job = shop.cli('promote regions prod 1.0.0 --wait');
    await shop.stageWhen(
      'regions',
      'prod',
      it => it.run?.state === 'Progressing',
    );
    await report(target);
    expect(await job.result).toMatchObject({ code: 0 });
  };
  await shop.cli('create-version regions --artifact app=1.0.0').result;
  await release('eu');

  await shop.declare('regions', regions('eu', 'us'));

  expect((await shop.stage('regions', 'prod')).findings![0]).toMatchObject({
    summary: expect.stringContaining('us has not reported it'),
    needs: 'nobody',
    actions: [{ kind: 'promote' }, {}],
  });
  const { stdout } = await shop.cli('why regions prod 1.0.0').result;
  expect(stdout).not.toContain('is released');
  const { status } = await shop.client.getFreight('regions', '1.0.0');
  expect(status.verifiedIn).toHaveProperty('prod');
  await release('us');
  expect((await shop.stage('regions', 'prod')).findings![0].kind).toBe(
    'verified',
  );
});

it('does not push after the stage has left its environment, until it is back', async () => {
  await shop.cli('create-version leaving --artifact app=1.0.0').result;
  await shop.cli('promote leaving prod 1.0.0').result;
  const { asks, promotion } = await shop.stageWhen(
    'leaving',
    'prod',
    it => it.asks?.length,
  );

  await shop.declare('leaving', paused('elsewhere/prod.yaml'));
  const [{ freight, requirements }] = asks!;
  await shop.client.approve('leaving', {
    stage: 'prod',
    freight,
    gate: requirements[0].id,
    decision: 'approve',
  });

  const message = 'prod has left the environment production since the request.';
  await until(async () => {
    const { steps } = await shop.client.getPromotion(promotion!.id);
    return steps.at(-1)?.message === message;
  });
  expect((await shop.stage('leaving', 'prod')).findings).toContainEqual(
    expect.objectContaining({
      summary: expect.stringContaining(message),
      actions: [
        expect.objectContaining({ kind: 'restoreStage' }),
        expect.objectContaining({ kind: 'abort' }),
      ],
    }),
  );
  expect(await shop.inGit('leaving', 'prod')).toBeUndefined();

  await shop.declare('leaving', paused('leaving/prod.yaml'));

  await until(() => shop.inGit('leaving', 'prod'));
});

it('does not push a version that an earlier stage has reverted since the last poll', async () => {
  for (const version of ['1.0.0', '1.1.0']) {
    await shop.cli(
      `create-version reverted --artifact app=${version} --promote-to staging`,
    ).result;
  }
  await shop.remote.commit('Revert', {
    'reverted/staging.yaml': 'version: 1.0.0',
  });

  await shop.client.createPromotion('reverted', {
    stage: 'prod',
    freight: '1.1.0',
  });

  const { lastPromotion } = await shop.stageWhen(
    'reverted',
    'prod',
    it => it.lastPromotion,
  );
  expect(lastPromotion).toMatchObject({
    phase: 'Aborted',
    message: expect.stringContaining('Another stage rolled the version back'),
  });
  expect(await shop.inGit('reverted', 'prod')).toBeUndefined();
});

it('rolls back past a version that an approver has rejected, if there is another', async () => {
  const vote = (freight: string, decision: 'approve' | 'reject') =>
    shop.client.approve('rejected', {
      stage: 'prod',
      freight,
      gate: 'release',
      decision,
    });
  for (const version of ['1.0.0', '1.1.0', '1.2.0']) {
    await shop.cli(`create-version rejected --artifact app=${version}`).result;
    await vote(version, 'approve');
    await shop.cli(`promote rejected prod ${version} --wait`).result;
  }
  await vote('1.0.0', 'reject');
  await vote('1.1.0', 'reject');
  expect((await shop.stage('rejected', 'prod')).rollback?.verdict).toBe(
    'Blocked',
  );
  await vote('1.0.0', 'approve');

  const { code, stderr } = await shop.cli('rollback rejected prod --wait')
    .result;

  expect(stderr).toContain('Skipping 1.1.0. Rejected by');
  expect(code).toBe(0);
  expect(await shop.inGit('rejected', 'prod')).toBe('version: 1.0.0');
});
