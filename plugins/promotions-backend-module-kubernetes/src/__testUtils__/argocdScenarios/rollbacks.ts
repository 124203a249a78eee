import { setTimeout as sleep } from 'node:timers/promises';
import {
  APP_IMAGE,
  CART,
  CART_IMAGE,
  MIGRATION_HOOK,
  MIGRATION_IMAGE,
  SMOKE_TEST_HOOK,
} from './chart';
import { Scenario } from './Scenario';
import { DEPLOYMENTS, Shop } from './Shop';

const GRACE_SECONDS = 3;
const policy = { autoRollback: true, rollbackGracePeriod: `${GRACE_SECONDS}s` };

const ONE_ROLLBACK = ['1.0.0', '2.0.0', '3.0.0', '2.0.0'];

async function releaseTwoVersions(shop: Shop) {
  await shop.createApplication();
  await shop.release('1.0.0', '2.0.0');
}

/** Waits for the promotion that follows 3.0.0, and expects it to be of 2.0.0. */
async function waitForRollback(shop: Shop): Promise<string> {
  const rollback = await shop.waitFor(async () => (await shop.promotions())[3]);
  expect(rollback.version).toBe('2.0.0');
  return rollback.id;
}

/** Expects no further promotion, for longer than the grace period. */
function expectOnlyPromotions(shop: Shop, versions: string[]) {
  return shop.expectFor((GRACE_SECONDS + 2) * 1000, async () => {
    const promotions = await shop.promotions();
    expect(promotions.map(({ version }) => version)).toEqual(versions);
  });
}

/** Promotes a 3.0.0 that never becomes ready, and waits until its rollback is synced but Degraded too. */
async function rollBackToDegraded(shop: Shop): Promise<string> {
  await releaseTwoVersions(shop);
  await shop.namespace.patch(DEPLOYMENTS, 'web', {
    spec: { progressDeadlineSeconds: 1 },
  });
  shop.setPods({ [`${APP_IMAGE}:3.0.0`]: 'NotReady' });
  await shop.promote('3.0.0');
  await shop.waitForApplication(({ health }) => health?.status === 'Degraded');
  shop.argoCd.workloads.setRule(shop.name, () => 'NotReady');

  const rollback = await waitForRollback(shop);
  await shop.waitForApplication(
    ({ health, summary }) =>
      health?.status === 'Degraded' &&
      summary?.images?.join() === `${APP_IMAGE}:2.0.0`,
  );
  return rollback;
}

/** Promotes 3.0.0, and waits until its migration runs. It never ends. */
async function startEndlessMigration(shop: Shop): Promise<string> {
  await releaseTwoVersions(shop);
  shop.setPods({ [`${MIGRATION_IMAGE}:3.0.0`]: 'NotReady' });
  const promotion = await shop.promote('3.0.0');
  await shop.waitForApplication(({ operationState }) =>
    operationState?.message?.includes('waiting for completion of hook'),
  );
  return promotion;
}

export const rollbackScenarios: Scenario[] = [
  {
    title: "does not roll back for another pipeline's commit",
    integrations: ['auto-sync'],
    policy,
    async run(shop) {
      await releaseTwoVersions(shop);
      shop.setPods({ [CART_IMAGE]: 'NotReady' });

      await shop.remote.commit('Deploy cart 9', CART);
      await (shop.hasAutoSync
        ? shop.argoCd.refresh(shop.name)
        : shop.startSync());

      const { kind, message } = await shop.waitFor(async () =>
        (await shop.timeline()).find(entry =>
          /roll(ing )?back/i.test(entry.message ?? ''),
        ),
      );
      expect(kind).toBe('rollback.refused');
      expect(message).toContain("before the failure: 'Deploy cart 9' by");
      expect(message).toContain(
        shop.argoCd.persistsHealth
          ? 'Deployment cart is Degraded'
          : `Application ${shop.name} is Degraded`,
      );
    },
  },
  {
    title:
      'rolls back once if the Deployment is Degraded for three more seconds',
    integrations: ['argocd-sync'],
    policy,
    async run(shop) {
      const rollback = await rollBackToDegraded(shop);

      await sleep(3_000);
      shop.setPods({});

      await shop.expectVerified(rollback, '2.0.0');
      await expectOnlyPromotions(shop, ONE_ROLLBACK);
    },
  },
  {
    title: 'stays on the running version after a failed PreSync migration',
    integrations: ['argocd-sync', 'auto-sync'],
    files: MIGRATION_HOOK,
    policy,
    async run(shop) {
      await releaseTwoVersions(shop);
      shop.setPods({ [`${MIGRATION_IMAGE}:3.0.0`]: 'Failed' });

      const { outcome } = await shop.finished(await shop.promote('3.0.0'));

      expect(outcome?.state).toMatch(/^(Failed|RolledBack)$/);
      await shop.expectVerified(await waitForRollback(shop), '2.0.0');
      await expectOnlyPromotions(shop, ONE_ROLLBACK);
    },
  },
  {
    title:
      'terminates the sync of an aborted promotion, and rolls nothing back',
    integrations: ['argocd-sync-and-auto-sync'],
    files: MIGRATION_HOOK,
    policy,
    async run(shop) {
      const promotion = await startEndlessMigration(shop);

      await shop.abort(promotion);

      expect(await shop.finished(promotion)).toMatchObject({
        phase: 'Aborted',
      });
      await shop.waitForApplication(
        ({ operationState }) => operationState?.finishedAt,
      );
      shop.setPods({});
      await shop.argoCd.refresh(shop.name);
      await expectOnlyPromotions(shop, ['1.0.0', '2.0.0', '3.0.0']);
      expect(await shop.versions()).toMatchObject({
        stage: '2.0.0',
        pods: ['2.0.0'],
      });
    },
  },
  {
    title: 'terminates the sync of a version that is rolled back',
    overApi: 'argocd-sync-and-auto-sync',
    integrations: ['argocd-sync-and-auto-sync'],
    files: SMOKE_TEST_HOOK,
    async run(shop) {
      const waitForHangingSync = () =>
        shop.waitForApplication(
          ({ operationState, summary }) =>
            operationState?.message?.includes('waiting for healthy state') &&
            summary?.images?.includes(`${APP_IMAGE}:3.0.0`),
        );
      await shop.createApplication();
      await shop.release('2.0.0');
      shop.setPods({ [`${APP_IMAGE}:3.0.0`]: 'NotReady' });
      const promotion = await shop.promote('3.0.0');
      await waitForHangingSync();
      await shop.abort(promotion);
      await shop.finished(promotion);
      await shop.waitFor(async () => !(await shop.application()).operation);
      await shop.startSync();
      await waitForHangingSync();

      const rollback = await shop.promote('2.0.0');

      await shop.expectVerified(rollback, '2.0.0');
    },
  },
];
