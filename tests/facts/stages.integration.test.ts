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
      return { regions: regions('eu'), leaving: paused('leaving/prod.yaml') };
    },
    config: () => ({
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
