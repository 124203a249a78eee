import { createDeployment } from '../lib/Manifest';
import { GRACE_SECONDS, Scenario } from '../lib/Scenario';
import { Shop } from '../lib/Shop';
import { expectFor, waitFor } from '../lib/waitFor';
import { promoteCrashing } from './rollbacks';

/**
 * Promotes a 1.2.0 that does not become ready, and waits until Helm gives up.
 * It does not wait for the new pod, which can be gone before a poll sees it:
 * `CancelHealthCheckOnNewRevision` lets any reconciliation end the upgrade early.
 */
async function promoteUntilStalled(shop: Shop): Promise<string> {
  const { site } = shop;
  site.setUnready('1.2.0');
  const id = await shop.promote('1.2.0');
  await waitFor(async () => expect(await site.readVersion()).toBe('1.2.0'));
  await site.flux.waitForCondition(site.layout.deployer, 'Stalled');
  return id;
}

export const failureScenarios: Scenario[] = [
  {
    title:
      'reports a failed health check, and continues when the pods are ready',
    cases: [
      ['overlay', 'step'],
      ['overlay', 'condition', 'slow-pods'],
      ['overlay', 'events'],
    ],
    async run(shop) {
      await shop.release('1.1.0');
      await promoteCrashing(shop);
      await shop.waitForFinding(/Deployment.*web/);
      await shop.expectNoFinding(/no target has deployed|^drifted/im);
      expect((await shop.readBoard()).verified).toEqual(['1.1.0']);

      shop.site.setUnready();
      await shop.expectVerified('1.2.0');
      await shop.expectNoFinding(/checks no workload/);
    },
  },
  {
    title: 'does not start a later step after a failed health check',
    cases: [['overlay', 'step']],
    hasLaterStep: true,
    async run(shop) {
      await shop.release('1.1.0');
      const id = await promoteCrashing(shop);

      await waitFor(async () =>
        expect((await shop.client.getPromotion(id)).phase).toBe('Failed'),
      );
      const { steps } = await shop.client.getPromotion(id);
      expect(steps.at(-2)).toMatchObject({
        state: 'Failed',
        message: expect.stringMatching(/Deployment.*web/),
      });
      expect(steps.at(-1)?.startedAt).toBeUndefined();
      await shop.expectNoFinding(/no target has deployed/i);
    },
  },
  {
    title: "resets Helm's exhausted retries only for a user's retry",
    cases: [['values', 'step', 'helm-reset']],
    spec: { upgrade: { remediation: { retries: 1 } } },
    async run(shop) {
      const { site } = shop;
      await shop.release('1.1.0');
      const id = await promoteUntilStalled(shop);
      site.setUnready();
      await shop.expectUndecided('1.2.0');
      await site.expectState({ git: '1.2.0', pods: ['1.1.0'] });

      await shop.client.retryPromotion(id);
      await shop.expectVerified('1.2.0');
    },
  },
  {
    title:
      'reports that Helm restored a release, and repairs git with a rollback',
    cases: [
      ['values', 'step'],
      ['values', 'condition'],
      ['values', 'events', 'helm-rollback'],
    ],
    async run(shop) {
      const { site } = shop;
      await shop.release('1.1.0');
      await promoteUntilStalled(shop);
      await site.expectState({ git: '1.2.0', pods: ['1.1.0'] });

      const { actions } = await shop.waitForFinding(/Helm restored/);
      expect(actions[0].kind).toBe('rollBack');
      await shop.expectUndecided('1.2.0');
      await shop.expectNoFinding(/^drifted|Last Helm logs|health source/m);

      await shop.rollBack();
      await shop.expectVerified('1.1.0', ['1.2.0']);
    },
  },
  {
    title: "names the command that resets Helm's retries",
    cases: [
      ['values', 'condition'],
      ['values', 'events'],
      ['chart', 'events'],
    ],
    async run(shop) {
      const { site } = shop;
      await shop.release('1.1.0');
      await promoteUntilStalled(shop);

      // Promotions can see Helm's rollback before it sees that Flux has given up.
      await waitFor(async () => {
        const { actions } = await shop.waitForFinding(/Helm restored/);
        expect(actions.at(-1)?.text).toContain(
          `flux reconcile helmrelease ${shop.name} -n ${site.recipe.namespace} --reset`,
        );
      });
      site.setUnready();
      await site.flux.request(site.layout.deployer, { reset: true });
      await shop.expectVerified('1.2.0');
    },
  },
  {
    title: 'reports a later crash, and its end',
    cases: [['overlay', 'events']],
    async run(shop) {
      const { site } = shop;
      await shop.release('1.1.0');
      site.setUnready('1.1.0');
      await site.expectState({ git: '1.1.0', pods: ['1.1.0 unready'] });
      await site.flux.request(site.layout.deployer);

      const { needs } = await shop.waitForFinding(/^unhealthy: .*web/);
      expect(needs).toBe('owners');
      site.setUnready();
      await site.expectState({ git: '1.1.0', pods: ['1.1.0'] });
      await shop.expectVerified('1.1.0');
    },
  },
  {
    title: 'keeps a verified version after a later change, and names that',
    cases: [
      ['overlay', 'step'],
      ['overlay', 'condition'],
      ['overlay', 'events'],
    ],
    autoRollback: true,
    async run(shop) {
      const { site } = shop;
      await shop.release('1.0.1', '1.1.0');
      site.setUnready('9.0.0');
      await site.commitNeighbor(
        createDeployment('sidecar', 'registry.test/sidecar:9.0.0'),
      );

      await waitFor(async () =>
        expect(
          await shop.waitForFinding(/^unhealthy: .*sidecar/),
        ).toMatchObject({
          lastChange: expect.stringMatching(/^Last change: '/),
          actions: [{ kind: 'investigate' }, { kind: 'rollBack' }],
        }),
      );
      await expectFor(GRACE_SECONDS + 7, async () =>
        expect((await shop.readBoard()).rolledBack).toEqual([]),
      );
    },
  },
  {
    title:
      'keeps a version whose release reveals that another workload is down',
    cases: [
      ['overlay', 'step'],
      ['overlay', 'condition'],
    ],
    autoRollback: true,
    async run(shop) {
      const { site } = shop;
      await site.commitNeighbor(
        createDeployment('redis', 'registry.test/redis:9.0.0'),
      );
      await shop.release('1.0.1', '1.1.0');
      site.setUnready('9.0.0');

      await shop.promote('1.2.0');
      await shop.waitForFinding(/^rollbackRefused: .*another workload/);
      expect((await shop.readBoard()).rolledBack).toEqual([]);
    },
  },
  {
    title: 'reports a bad Helm value, and does not roll the next version back',
    cases: [
      ['values', 'step'],
      ['values', 'condition'],
      ['values', 'events'],
    ],
    autoRollback: true,
    async run(shop) {
      const { site } = shop;
      await shop.release('1.0.1', '1.1.0');
      site.setUnready('bad-1.1.0', 'bad-1.2.0');
      await site.commitValue('spec.values.flavor', 'bad-');
      await site.flux.waitForCondition(site.layout.deployer, 'Stalled');

      await waitFor(async () =>
        expect((await shop.readBoard()).findings[0]).toMatchObject({
          kind: 'notApplied',
          needs: 'owners',
          lastChange: expect.stringMatching(/^Last change: '/),
        }),
      );
      await shop.promote('1.2.0');
      await shop.waitForFinding(/^rollbackRefused: .*1.1.0 was failing/);
      await shop.expectUndecided('1.2.0');
      await waitFor(async () => {
        const { investigation } = (await shop.readBoard()).stage;
        expect(investigation?.changes.map(it => it.kind)).toContain('commit');
      });
    },
  },
];
