import { CANARY, CRON_JOB, INGRESS, SMOKE_TEST_HOOK } from './chart';
import { Scenario } from './Scenario';
import { DEPLOYMENTS, Shop } from './Shop';

const ROLLOUTS = { apiVersion: 'argoproj.io/v1alpha1', plural: 'rollouts' };
const CRON_JOBS = { apiVersion: 'batch/v1', plural: 'cronjobs' };

/** Promotes 2.0.0, and expects its step to time out without a rollback. */
async function expectHarmlessTimeout(shop: Shop, message: RegExp) {
  const id = await shop.promote('2.0.0');
  expect(await shop.stepsEnded(id)).toMatchObject({
    message: expect.stringMatching(message),
    landing: { rollout: { state: 'pending' } },
  });
  await shop.expectFor(5_000, async () =>
    expect((await shop.promotions()).at(-1)?.id).toBe(id),
  );
}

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
          (await shop.promotion(promotion)).steps.some(({ message }) =>
            message?.includes('Unavailable'),
          ),
        );
        // Longer than the refreshes that any other error gets.
        await shop.expectFor(25_000, async () =>
          expect((await shop.promotion(promotion)).phase).toBe('Running'),
        );
      });

      await shop.expectVerified(promotion, '2.0.0');
    },
  },
  {
    title: 'does not roll back if a sync window outlasts the timeout',
    integrations: [],
    timeout: '40s',
    policy: { autoRollback: true, rollbackGracePeriod: '1s' },
    async run(shop) {
      const { argoCd, name } = shop;
      await argoCd.createProject(name);
      await shop.createApplication({ project: name });
      await shop.release('1.0.0');
      const window = { kind: 'deny', schedule: '* * * * *', duration: '1h' };
      await argoCd.patchProject(name, {
        syncWindows: [{ ...window, applications: ['*'] }],
      });

      await expectHarmlessTimeout(shop, /Retry when the sync window opens/);
      expect((await shop.versions()).pods).toEqual(['1.0.0']);
    },
  },
  {
    title: 'does not roll back if a paused canary outlasts the timeout',
    integrations: [],
    // A new kind changes Argo CD's cluster cache.
    exclusive: true,
    timeout: '40s',
    files: { ...CANARY, ...SMOKE_TEST_HOOK },
    policy: { autoRollback: true, rollbackGracePeriod: '1s' },
    async run(shop) {
      await shop.argoCd.plane.defineKind('Rollout', ROLLOUTS).catch(error => {
        // The other variant of this scenario has defined it.
        if (error.status !== 409) {
          throw error;
        }
      });
      await shop.createApplication();
      await shop.release('1.0.0');

      await expectHarmlessTimeout(shop, /timed out.*paused rollout/);
    },
  },
  {
    title: "shows a fix that is released while last night's job has failed",
    integrations: [],
    files: CRON_JOB,
    async run(shop) {
      await shop.createApplication();
      await shop.release('1.0.0');
      const status = {
        lastSuccessfulTime: '2026-01-01T00:00:00Z',
        lastScheduleTime: new Date().toISOString().replace(/\.\d+/, ''),
      };
      await shop.namespace.patch(
        CRON_JOBS,
        'report',
        { status },
        { subresource: 'status' },
      );
      await shop.waitForApplication(
        ({ health }) => health?.status === 'Degraded',
      );

      const { freight } = await shop.stepsEnded(await shop.promote('1.0.1'));
      await shop.waitFor(async () => {
        const { state } = (await shop.stage()).targets[0];
        return state?.freight === freight[0] && state.phase === 'Failed';
      });
      expect((await shop.versions()).pods).toEqual(['1.0.1']);
      expect((await shop.stage()).serving?.facts[0].given).toEqual({ freight });
    },
  },
];
