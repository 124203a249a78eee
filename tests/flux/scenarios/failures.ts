import { createDeployment } from '../lib/Manifest';
import { Scenario } from '../lib/Scenario';
import { expectFor, waitFor } from '../lib/waitFor';
import { promoteCrashing } from './rollbacks';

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
      await shop.expectNoFinding(/^workloadsUnchecked/m);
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
      const id = await promoteCrashing(shop);
      await site.flux.waitForCondition(site.layout.deployer, 'Stalled');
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
      await promoteCrashing(shop);
      await site.flux.waitForCondition(site.layout.deployer, 'Stalled');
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
      await promoteCrashing(shop);
      await site.flux.waitForCondition(site.layout.deployer, 'Stalled');

      const { actions } = await shop.waitForFinding(/Helm restored/);
      expect(actions.at(-1)?.text).toContain(
        `flux reconcile helmrelease ${shop.name} -n ${site.recipe.namespace} --reset`,
      );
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
    title: 'does not blame a verified version for a later change',
    cases: [['overlay', 'events']],
    async run(shop) {
      const { site } = shop;
      await shop.release('1.0.1', '1.1.0');
      site.setUnready('9.0.0');
      await site.commitNeighbor(
        createDeployment('sidecar', 'registry.test/sidecar:9.0.0'),
      );

      const { actions } = await shop.waitForFinding(
        /^unhealthy: .*sidecar.*no promotion made/,
      );
      expect(actions[0].kind).toBe('investigate');
    },
  },
  {
    title: 'does not suspect an earlier fix after a futile rollback',
    cases: [['overlay', 'step']],
    async run(shop) {
      const { site } = shop;
      const commitSidecar = (tag: string) =>
        site.commitNeighbor(
          createDeployment('sidecar', `registry.test/sidecar:${tag}`),
        );
      await shop.release('1.0.1', '1.1.0');
      site.setUnready('9.0.0');
      await commitSidecar('8.0.0');
      await waitFor(async () =>
        expect(await site.flux.get(site.layout.deployer)).toHaveProperty(
          'status.lastAppliedRevision',
          `main@sha1:${await site.remote.served('rev-parse', 'main')}`,
        ),
      );
      await commitSidecar('9.0.0');
      const { cause } = await shop.waitForFinding(/deployed after this/);

      await shop.rollBack();
      await shop.waitForFinding(/still failing/);
      await expectFor(20, async () => {
        const { findings } = await shop.readBoard();
        expect(findings[0].cause.commits).toEqual(cause.commits);
      });
    },
  },
];
