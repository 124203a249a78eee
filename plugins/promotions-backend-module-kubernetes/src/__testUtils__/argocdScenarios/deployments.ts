import { APPLICATIONS } from '../../argocd/application';
import { ARGOCD_NAMESPACE } from '../ArgoCd';
import { APP_IMAGE, serveChart, VALUES_FILE } from './chart';
import { Scenario } from './Scenario';
import { Shop } from './Shop';

/** Releases two versions to an Application that takes only its values from the shop's repository. */
async function releaseAsSecondSource(shop: Shop, chart: object) {
  await shop.createApplication({
    sources: [
      { ...chart, helm: { valueFiles: [`$values/${VALUES_FILE}`] } },
      { repoURL: shop.remote.url, targetRevision: 'main', ref: 'values' },
    ],
  });

  await shop.release('1.0.0', '2.0.0');

  expect((await shop.application()).status?.sync?.revisions).toEqual([
    expect.any(String),
    await shop.remote.served('rev-parse', 'main'),
  ]);
}

export const deploymentScenarios: Scenario[] = [
  {
    title: 'waits for every Application that a label selects',
    integrations: ['argocd-sync', 'argocd-sync-and-condition'],
    overApi: 'argocd-sync-and-condition',
    byLabel: true,
    async run(shop) {
      const slow = `${shop.name}-slow`;
      await shop.createApplication();
      await shop.createApplication({}, slow);
      shop.argoCd.workloads.setRule(slow, () => 'NotReady');

      const promotion = await shop.promote('1.0.0');
      await shop.expectUnverified(promotion);

      shop.argoCd.workloads.setRule(slow, () => 'Ready');
      await shop.expectVerified(promotion, '1.0.0');
      expect((await shop.argoCd.application(slow)).status).toMatchObject({
        health: { status: 'Healthy' },
        summary: { images: [`${APP_IMAGE}:1.0.0`] },
      });

      // As an ApplicationSet does when one region replaces another.
      const added = `${shop.name}-added`;
      shop.argoCd.workloads.setRule(added, () => 'NotReady');
      await shop.argoCd.plane
        .admin(ARGOCD_NAMESPACE)
        .delete(APPLICATIONS, slow);
      await shop.createApplication({ syncPolicy: { automated: {} } }, added);
      await shop.waitForCondition(new RegExp(`${added} is Progressing`));

      shop.argoCd.workloads.setRule(added, () => 'Ready');
      await shop.waitFor(async () =>
        (await shop.stage()).conditions.every(
          it =>
            it.type.includes(slow) ||
            it.status === (it.type === 'Drifted' ? 'False' : 'True'),
        ),
      );
    },
  },
  {
    title: 'verifies values that are the second source, after a packaged chart',
    integrations: ['argocd-sync'],
    async run(shop) {
      const charts = await serveChart(shop.remote.cloneDir);
      try {
        await releaseAsSecondSource(shop, {
          repoURL: `http://127.0.0.1:${charts.port}`,
          chart: 'shop',
          targetRevision: '0.7.0',
        });
      } finally {
        await charts.close();
      }
    },
  },
  {
    title: 'verifies values that are the second source, after a chart in git',
    integrations: ['auto-sync'],
    async run(shop) {
      const { repositories } = shop.remote.server;
      await repositories.create('charts');
      await shop.remote.git('push', repositories.directory('charts'), 'main');

      await releaseAsSecondSource(shop, {
        repoURL: shop.remote.server.cloneUrl('charts'),
        path: 'chart',
        targetRevision: 'main',
      });
    },
  },
  {
    title: 'verifies a commit that the source hydrator has rendered',
    integrations: ['argocd-sync'],
    async run(shop) {
      await shop.createApplication({
        sourceHydrator: {
          drySource: {
            repoURL: shop.remote.url,
            targetRevision: 'main',
            path: 'chart',
          },
          syncSource: { targetBranch: 'hydrated', path: 'prod' },
        },
      });
      await shop.waitForApplication(
        ({ sourceHydrator }) => sourceHydrator?.lastSuccessfulOperation,
      );

      await shop.release('1.0.0', '2.0.0');

      expect((await shop.application()).status?.sync?.revision).toBe(
        await shop.remote.served('rev-parse', 'hydrated'),
      );
    },
  },
];
