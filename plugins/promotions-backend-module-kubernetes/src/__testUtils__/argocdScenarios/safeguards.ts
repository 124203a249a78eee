import { CLAIMS } from '../SimulatedWorkloads';
import { CHART, TYPO } from './chart';
import { Scenario } from './Scenario';
import { DEPLOYMENTS, Shop } from './Shop';

/** Syncs manually in Argo CD, after the promotion has pushed its commit. */
async function syncManually(shop: Shop, promotionId: string, dryRun = false) {
  await shop.stepsEnded(promotionId);
  await shop.startSync(dryRun);
  await shop.waitForApplication(
    ({ operationState }) => operationState?.phase === 'Succeeded',
  );
}

export const safeguardScenarios: Scenario[] = [
  {
    title: 'deletes nothing if a chart renders nothing',
    integrations: ['argocd-sync'],
    async run(shop) {
      await shop.createApplication({
        syncPolicy: { automated: { prune: true } },
      });
      await shop.release('1.0.0');
      await shop.remote.commit('Make a typo', TYPO);
      await shop.argoCd.refresh(shop.name);
      await shop.waitForApplication(({ conditions }) =>
        conditions?.some(({ type }) => type === 'SyncError'),
      );

      const promotion = await shop.stepsEnded(await shop.promote('2.0.0'));

      for (const kind of [DEPLOYMENTS, CLAIMS]) {
        const { items } = await shop.namespace.list(kind);
        expect(items).toHaveLength(1);
        expect(items[0].metadata.deletionTimestamp).toBeUndefined();
      }
      expect(promotion).toMatchObject({
        outcome: { state: 'Failed' },
        message: expect.stringContaining('will wipe out all resources'),
      });
      expect(await shop.versions()).toMatchObject({
        stage: '1.0.0',
        pods: ['1.0.0'],
      });

      // The message advises fixing the source.
      await shop.remote.commit('Fix the typo', CHART);
      await shop.release('2.0.0');
    },
  },
  {
    title: 'waits for a sync window, unless manualSync exempts the promotion',
    integrations: [
      'argocd-sync-and-condition',
      'argocd-sync-and-auto-sync',
      'auto-sync',
    ],
    policy: { autoPromotion: true },
    async run(shop) {
      const { name, argoCd, integration } = shop;
      const window = { kind: 'deny', schedule: '* * * * *', duration: '1h' };
      const publishWhileClosed = async (version: string, health: string[]) => {
        await argoCd.patchProject(name, {
          syncWindows: [{ ...window, applications: ['*'], manualSync: true }],
        });
        await shop.publish(version);
        const { id } = await shop.waitFor(async () =>
          (await shop.promotions()).find(item => item.version === version),
        );
        if (integration !== 'auto-sync') {
          const step = await shop.waitFor(async () =>
            (await shop.promotion(id)).steps.find(item => item.waitingFor),
          );
          expect(step).toMatchObject({
            waitingFor: 'window',
            message: `Waiting for the sync window of ${name} to open.`,
          });
        }
        // Over the API, the step postpones its sync, so the Application shows no blocked one.
        const isQueued =
          !shop.hasAutoSync && shop.backend.transport === 'kubernetes';
        if (integration === 'auto-sync' || isQueued) {
          await shop.waitFor(async () =>
            (await shop.stage()).conditions.some(
              ({ status, reason }) =>
                health.includes(status) && reason === 'SyncWindowClosed',
            ),
          );
        }
        expect((await shop.versions()).pods).not.toContain(version);
        return id;
      };
      await argoCd.createProject(name);
      await shop.createApplication({ project: name });

      // The automated sync can deploy the initial chart before the window closes.
      const first = await publishWhileClosed('1.0.0', ['Unknown', 'True']);
      await argoCd.patchProject(name, { syncWindows: null });
      // Argo CD checks the windows when it reconciles, and caches the project.
      await shop.waitFor(async () => {
        await shop.reconcile();
        return (await shop.versions()).pods.includes('1.0.0');
      });
      await shop.expectVerified(first, '1.0.0');

      if (!shop.hasAutoSync) {
        const second = await publishWhileClosed('2.0.0', ['True']);
        await shop.abort(second);
        await shop.finished(second);
        await shop.release('2.0.0');
      }
    },
  },
  {
    title: 'ignores a dry-run sync',
    integrations: ['notifications', 'polling'],
    async run(shop) {
      await shop.createApplication();
      const first = await shop.promote('1.0.0');
      await syncManually(shop, first);
      await shop.expectVerified(first, '1.0.0');

      const second = await shop.promote('2.0.0');
      await syncManually(shop, second, true);
      // Argo CD does not refresh after a dry run, and notifies only after a refresh.
      await shop.argoCd.refresh(shop.name);
      await shop.waitForApplication(({ sync }) => sync?.status === 'OutOfSync');

      await shop.expectUnverified(second);
      expect(await shop.versions()).toMatchObject({ pods: ['1.0.0'] });
      await syncManually(shop, second);
      await shop.expectVerified(second, '2.0.0');
    },
  },
];
