import { INGRESS } from './chart';
import { Scenario } from './Scenario';
import { DEPLOYMENTS } from './Shop';

/** Failures that are not the version's fault. Each scenario follows the advice of the message. */
export const obstacleScenarios: Scenario[] = [
  {
    title: 'waits for a paused Deployment and an Ingress without an address',
    integrations: ['argocd-sync'],
    // A change of settings rebuilds Argo CD's cluster cache. If another case
    // replaces a pod meanwhile, the cache can keep the deleted one.
    exclusive: true,
    async run(shop) {
      await shop.createApplication();
      await shop.release('1.0.0');
      const pause = (paused: boolean) =>
        shop.namespace.patch(DEPLOYMENTS, 'web', { spec: { paused } });
      await pause(true);
      const paused = await shop.promote('2.0.0');
      await shop.waitForCondition(/is Suspended.*Resume the resource/);
      await pause(false);
      await shop.expectVerified(paused, '2.0.0');

      await shop.remote.commit('Add an Ingress', INGRESS);
      const progressing = await shop.promote('3.0.0');
      await shop.stepsEnded(progressing);
      await shop.waitForCondition(/is Progressing.*are not ready/);
      await shop.expectUnverified(progressing);
      await shop.argoCd.configure({
        'resource.customizations.health.networking.k8s.io_Ingress':
          'return { status = "Healthy" }',
      });
      await shop.waitFor(async () => {
        await shop.argoCd.refresh(shop.name);
        return (await shop.application()).status?.health?.status === 'Healthy';
      });
      await shop.expectVerified(progressing, '3.0.0');
    },
  },
  {
    title: 'fails if an ApplicationSet resets the update',
    integrations: ['argocd-sync'],
    byUpdate: true,
    async run(shop) {
      await shop.createApplicationSet('shops');

      expect(await shop.finished(await shop.promote('1.0.0'))).toMatchObject({
        phase: 'Failed',
        message: expect.stringMatching(
          /ApplicationSet shops .*ignoreApplicationDifferences/,
        ),
      });

      await shop.argoCd.patchApplicationSet('shops', {
        ignoreApplicationDifferences: [{ jsonPointers: ['/spec/source/helm'] }],
      });
      const { outcome } = await shop.finished(await shop.promote('1.0.0'));
      expect(outcome?.state).toBe('Succeeded');
      expect(await shop.versions()).toMatchObject({ pods: ['1.0.0'] });
    },
  },
  {
    title: 'waits while the repo server is down',
    integrations: [],
    exclusive: true,
    policy: { autoRollback: true, rollbackGracePeriod: '1s' },
    async run(shop) {
      await shop.createApplication();
      await shop.release('1.0.0');
      let promotion = '';

      await shop.argoCd.withoutRepoServer(async () => {
        promotion = await shop.promote('2.0.0');
        await shop.waitFor(async () =>
          (
            await shop.promotion(promotion)
          ).steps.some(({ message }) => message?.includes('Unavailable')),
        );
        // Longer than the refreshes that any other error gets.
        await shop.expectFor(25_000, async () =>
          expect((await shop.promotion(promotion)).phase).toBe('Running'),
        );
      });

      await shop.expectVerified(promotion, '2.0.0');
    },
  },
];
