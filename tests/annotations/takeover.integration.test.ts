import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { until } from '@promotions/testkit/engine';
import { Remote } from '@promotions/testkit/git';
import { ApiWorld } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ApiWorld';
import { Portal, startPortal } from './Portal';

const IMAGE = 'example.com/acme/shop';
const DEPLOYMENT = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: ${IMAGE} }] }
`;
const HOOK = `apiVersion: batch/v1
kind: Job
metadata: { name: migrate, annotations: { argocd.argoproj.io/hook: PreSync } }
spec:
  backoffLimit: 0
  template:
    spec: { restartPolicy: Never, containers: [{ name: job, image: 'flyway:9' }] }
`;

const world = new ApiWorld();
let remote: Remote;
let portal: Portal;

const overlay = (path: string, tag: string, manifests = DEPLOYMENT) => ({
  [`${path}/all.yaml`]: manifests,
  [`${path}/kustomization.yaml`]: `resources: [all.yaml]\nimages:\n  - name: ${IMAGE}\n    newTag: ${tag}\n`,
});

/** Does what the team's CI does. */
async function deploy(...[path, ...rest]: Parameters<typeof overlay>) {
  const revision = await remote.commit('Deploy', overlay(path, ...rest));
  await world.sync(path.replace('/', '-'), { revision });
  await world.argoCd.refresh(path.replace('/', '-'));
}

beforeAll(async () => {
  await world.start();
  remote = await Remote.start();
  for (const path of ['shop/dev', 'shop/prod', 'blog/prod']) {
    const name = path.replace('/', '-');
    await world.argoCd.plane.namespace(name);
    await world.argoCd.createApplication(
      { name, labels: { app: path.split('/')[0] } },
      { source: { repoURL: remote.url, targetRevision: 'main', path } },
    );
    await deploy(path, '1.0.0');
  }
  await remote.commit('Add Redis', {
    'redis/all.yaml': DEPLOYMENT.replace(IMAGE, 'redis:7'),
  });
  await world.argoCd.plane.namespace('redis-prod');
  await world.argoCd.createApplication(
    { name: 'redis-prod', labels: { app: 'shop' } },
    { source: { repoURL: remote.url, targetRevision: 'main', path: 'redis' } },
  );
  await world.sync('redis-prod');
  world.argoCd.workloads.setRule('blog-prod', image =>
    image.startsWith('flyway') ? 'Failed' : undefined,
  );
  await deploy('blog/prod', '2.0.0', `${DEPLOYMENT}---\n${HOOK}`);
  const { url, tokens } = world.api;
  const clusters = (name: string) => [
    { cluster: 'main', namespaces: ['argocd'], names: [name] },
  ];
  portal = await startPortal({
    argoCd: { url, token: tokens.reader },
    instance: { token: tokens.promotions },
    components: {
      shop: { 'argocd/app-selector': 'app=shop' },
      blog: { 'argocd/app-name': 'blog-prod' },
    },
    promotions: {
      grants: [
        {
          name: 'shop',
          repositories: [
            { url: remote.url, paths: ['**'], allowLoopback: true },
          ],
          clusters: [...clusters('shop-prod'), ...clusters('redis-prod')],
        },
      ],
      environments: [
        { name: 'development', owns: { clusters: clusters('*-dev') } },
        { name: 'production', owns: { clusters: clusters('*-prod') } },
      ],
      policies: [
        {
          name: 'tested',
          environments: ['production'],
          gates: [{ name: 'dev', verifiedIn: { environment: 'development' } }],
        },
      ],
    },
  });
}, 300_000);
afterAll(async () => {
  await portal?.stop();
  await world.stop();
  await remote?.stop();
});

it('shows the version that still runs after a hook has failed', async () => {
  await portal.expectCards('blog', 'prod 1.0.0 notApplied');

  const board = JSON.stringify(await portal.board('blog'));
  expect(board).toContain('failed to sync (Job migrate)');
  expect(board).not.toContain('backoff limit');
});

it('keeps a failed smoke test through a selective sync', async () => {
  const smoke = HOOK.replace('migrate', 'smoke').replace('PreSync', 'PostSync');
  await deploy('blog/prod', '3.0.0', `${DEPLOYMENT}---\n${smoke}`);
  await portal.expectCards('blog', 'prod 3.0.0 deployFailed');

  const resources = [{ group: 'apps', kind: 'Deployment', name: 'web' }];
  await world.sync('blog-prod', { resources });
  await until(async () => {
    const [{ conditions }] = (await portal.board('blog')).stages;
    return conditions.some(it =>
      it.message?.startsWith('Application blog-prod is Healthy'),
    );
  });

  const [{ targets }] = (await portal.board('blog')).stages;
  expect(targets[0].state?.phase).toBe('Failed');
});

it('leads from the generated document to production and back', async () => {
  const { client } = portal;
  await portal.expectCards('shop', 'dev 1.0.0 verified', 'prod 1.0.0 verified');
  await deploy('shop/dev', '1.1.0');
  await portal.expectCards('shop', 'dev 1.1.0 verified', 'prod 1.0.0 verified');
  const id = (await portal.findId('shop'))!;

  const { document } = await client.getGeneratedDocument(id);
  const annotations = {
    'promotions.entityRef': 'component:default/shop',
    'promotions.stage': 'prod',
  };
  await world.argoCd.patchApplication('shop-prod', {
    metadata: { annotations },
  });
  await portal.declare(
    'shop',
    document.replace(/(.*strategy:) external/s, '$1 commit'),
  );
  expect((await client.getPipeline(id)).document.errors).toEqual([]);

  const { freight } = await portal.board('shop');
  const promote = (version: string, more = {}) =>
    client.createPromotion(id, {
      stage: 'prod',
      freight: freight.find(it => displayVersion(it) === version)!.id,
      ...more,
    });
  const expectProd = async (version: string) => {
    await portal.expectCards(
      'shop',
      'dev 1.1.0 verified',
      `prod ${version} verified`,
    );
    await until(async () => {
      const { status } = await world.argoCd.application('shop-prod');
      return `${status?.summary?.images}` === `${IMAGE}:${version}`;
    });
  };
  // The version that dev still runs meets the policy after the next pass.
  await until(() => promote('1.1.0').catch(() => false));
  await expectProd('1.1.0');
  const [, { conditions }] = (await portal.board('shop')).stages;
  expect(
    conditions.flatMap(it => /^ArgoCD\.(.+)\./.exec(it.type)?.[1] ?? []).sort(),
  ).toEqual(['redis-prod', 'shop-prod']);
  // Only the generated pipeline saw 1.0.0 in dev.
  await expect(promote('1.0.0')).rejects.toThrow(
    'until verified in environment',
  );
  await promote('1.0.0', { override: ['tested/dev'], reason: 'It is slow' });
  await expectProd('1.0.0');

  expect((await portal.board('shop')).freight).toHaveLength(2);
  expect(portal.log).toEqual([]);
}, 300_000);
