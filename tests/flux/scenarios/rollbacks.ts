import { FEATURE_GATES } from '../lib/FluxPrograms';
import { findCondition } from '../lib/Manifest';
import { Scenario } from '../lib/Scenario';
import { Shop } from '../lib/Shop';

const CANCELS_CHECKS = FEATURE_GATES.includes(
  'CancelHealthCheckOnNewRevision=true',
);

/** Promotes a 1.2.0 that does not become ready, and waits until its pod runs beside 1.1.0. */
export async function promoteCrashing(shop: Shop): Promise<string> {
  shop.site.setUnready('1.2.0');
  const id = await shop.promote('1.2.0');
  await shop.site.expectState({
    git: '1.2.0',
    pods: ['1.1.0', '1.2.0 unready'],
  });
  return id;
}

/** Expects that Flux has waited for its timeout at most once, or never if it cancels health checks. */
function expectNoExtraTimeout({ recorder, name }: Shop) {
  const timeouts = recorder
    .listStates(name)
    .filter(({ metadata }) => metadata.name === name)
    .map(object =>
      /timeout waiting|deadline exceeded/.test(
        findCondition(object, 'Ready')?.message ?? '',
      ),
    )
    .filter((hasTimedOut, index, all) => hasTimedOut && !all[index - 1]);
  expect(timeouts.length).toBeLessThanOrEqual(CANCELS_CHECKS ? 0 : 1);
}

export const rollbackScenarios: Scenario[] = [
  {
    title: 'rolls back to the previous version during a health check',
    cases: [
      ['overlay', 'step'],
      ['overlay', 'condition'],
      ['overlay', 'events'],
      ['values', 'step'],
    ],
    async run(shop) {
      await shop.release('1.0.1', '1.1.0');
      await promoteCrashing(shop);

      await shop.rollBack();
      if (shop.integration === 'step' && !CANCELS_CHECKS) {
        await shop.waitForFinding(/Flux|Helm/);
      }
      await shop.expectVerified('1.1.0', ['1.2.0']);
      expectNoExtraTimeout(shop);
    },
  },
  {
    title: 'supersedes a release with a fix during its health check',
    cases: [
      ['overlay', 'step'],
      ['values', 'step'],
    ],
    async run(shop) {
      await shop.release('1.1.0');
      const id = await promoteCrashing(shop);

      await shop.release('1.2.1');
      const { outcome } = await shop.client.getPromotion(id);
      expect(outcome?.state).toBe('Superseded');
      expectNoExtraTimeout(shop);
    },
  },
  {
    title: 'rolls a crashing release back automatically',
    cases: [
      ['overlay', 'step'],
      ['overlay', 'condition'],
      ['overlay', 'events'],
      ['values', 'step'],
    ],
    autoRollback: true,
    async run(shop) {
      await shop.release('1.1.0');
      await promoteCrashing(shop);

      await shop.site.expectState({ git: '1.1.0', pods: ['1.1.0'] });
      await shop.expectVerified('1.1.0', ['1.2.0']);
    },
  },
  {
    title:
      'rolls back after a later crash, although another team has committed',
    cases: [
      ['overlay', 'step'],
      ['overlay', 'condition', 'later-crash'],
    ],
    autoRollback: true,
    async run(shop) {
      const { site } = shop;
      await shop.release('1.1.0', '1.2.0');
      site.setUnready('1.2.0');
      await site.expectState({ git: '1.2.0', pods: ['1.2.0 unready'] });

      await site.commit({ 'billing/values.yaml': { tag: '0.9.0' } });
      await shop.expectVerified('1.1.0', ['1.2.0']);
    },
  },
];
