import { createDeployment, withSpec } from '../lib/Manifest';
import { Scenario } from '../lib/Scenario';
import { Shop } from '../lib/Shop';
import { waitFor } from '../lib/waitFor';

const CART = createDeployment('cart', 'registry.test/cart:9.0.0');

/** Promotes 1.2.0, and expects it to wait in git without blame. The step must name the cause. */
async function promoteBlocked(shop: Shop, cause: RegExp) {
  await shop.promote('1.2.0');
  await shop.site.expectState({ git: '1.2.0', pods: ['1.1.0'] });
  if (shop.integration === 'step') {
    await shop.waitForFinding(cause);
  }
  await shop.expectUndecided('1.2.0');
  await shop.site.expectState({ git: '1.2.0', pods: ['1.1.0'] });
}

export const obstacleScenarios: Scenario[] = [
  {
    title: "does not blame a release for another team's workload",
    cases: [
      ['sharedOverlay', 'step'],
      ['sharedOverlay', 'condition', 'broken-neighbor'],
      ['sharedOverlay', 'events'],
    ],
    autoRollback: true,
    async run(shop) {
      const { site } = shop;
      await shop.release('1.1.0');
      site.setUnready('9.0.0');
      await site.commitNeighbor(CART);
      await site.waitForReason('HealthCheckFailed');

      await shop.promote('1.2.0');
      await site.expectState({ git: '1.2.0', pods: ['1.2.0'] });
      await site.waitForReason('HealthCheckFailed');
      await shop.expectUndecided('1.2.0');
      await waitFor(async () =>
        expect((await shop.waitForFinding(/cart/)).needs).not.toBe('nobody'),
      );

      site.setUnready();
      await shop.expectVerified('1.2.0');
    },
  },
  {
    title: 'waits for the repair of an earlier invalid manifest',
    cases: [
      ['overlay', 'step'],
      ['overlay', 'condition', 'invalid-manifest'],
      ['overlay', 'events'],
      ['values', 'step'],
    ],
    autoRollback: true,
    async run(shop) {
      const { site } = shop;
      await shop.release('1.1.0');
      await site.commitNeighbor(withSpec(CART, { replicas: -1 }));
      await site.waitForReason('ReconciliationFailed', site.layout.parent);

      await promoteBlocked(shop, /^stalled: .*cart/);

      await site.commitNeighbor(CART);
      await shop.expectVerified('1.2.0');
    },
  },
  {
    title: 'waits until a user resumes a suspended object',
    cases: [
      ['values', 'step'],
      ['values', 'condition', 'suspended'],
      ['overlay', 'step'],
    ],
    autoRollback: true,
    async run(shop) {
      const { flux, layout } = shop.site;
      await shop.release('1.1.0');
      await flux.patch(layout.deployer, { spec: { suspend: true } });

      await promoteBlocked(shop, /^stalled: .*suspended/);

      await flux.patch(layout.deployer, { spec: { suspend: false } });
      await shop.expectVerified('1.2.0');
    },
  },
  {
    title: 'waits for the parent that applies the version',
    cases: [
      ['postBuild', 'step'],
      ['postBuild', 'condition', 'post-build'],
      ['postBuild', 'events'],
      ['valuesFrom', 'step', 'values-from'],
    ],
    autoRollback: true,
    async run(shop) {
      const { flux, layout } = shop.site;
      await shop.release('1.1.0');
      await flux.patch(layout.parent!, {
        spec: { dependsOn: [{ name: 'infrastructure' }] },
      });

      await promoteBlocked(shop, /apps.*infrastructure/);

      await flux.patch(layout.parent!, { spec: { dependsOn: null } });
      await shop.expectVerified('1.2.0');
    },
  },
  {
    title: 'waits for the repair of a source',
    cases: [['overlay', 'step']],
    autoRollback: true,
    async run(shop) {
      const { flux, recipe } = shop.site;
      await shop.release('1.1.0');
      await flux.patch(recipe.gitRepository, {
        spec: { secretRef: { name: 'expired' } },
      });

      await promoteBlocked(shop, /^stalled: .*cannot fetch.*expired/);

      await flux.patch(recipe.gitRepository, { spec: { secretRef: null } });
      await shop.expectVerified('1.2.0');
    },
  },
];
