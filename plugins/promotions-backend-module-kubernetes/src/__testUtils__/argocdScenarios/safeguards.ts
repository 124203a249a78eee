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
    title:
      'allows a manual promotion, but not an automatic one, in a deny window with manualSync',
    integrations: ['argocd-sync'],
    policy: { autoPromotion: true },
    async run(shop) {
      const window = { kind: 'deny', schedule: '* * * * *', duration: '1h' };
      await shop.argoCd.createProject(shop.name, {
        syncWindows: [{ ...window, applications: ['*'], manualSync: true }],
      });
      await shop.createApplication({ project: shop.name });

      await shop.publish('1.0.0');

      const { id } = await shop.waitFor(
        async () => (await shop.promotions())[0],
      );
      const { phase, steps } = await shop.waitFor(async () => {
        const promotion = await shop.promotion(id);
        const isBlocked = promotion.steps.some(
          ({ waitingFor }) => waitingFor === 'window',
        );
        return (isBlocked || promotion.finishedAt !== undefined) && promotion;
      });
      expect([phase, steps.at(-1)?.state]).toEqual(['Running', 'Running']);
      expect(await shop.versions()).toMatchObject({ pods: [] });

      await shop.abort(id);
      await shop.finished(id);
      await shop.release('1.0.0');
    },
  },
  {
    title: 'ignores a dry-run sync',
    integrations: ['condition', 'notifications', 'polling'],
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
