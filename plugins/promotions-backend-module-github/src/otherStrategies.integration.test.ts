import { until } from '@promotions/testkit/engine';
import {
  AUTOMATIC,
  outputOf,
  Scenario,
  withScenario,
} from './__testUtils__/Scenario';

// Concurrent tests share the CPU.
jest.setTimeout(120_000);

describe('the commit strategy', () => {
  const commit = (s: Scenario) =>
    s.strategy().replace('pull-request', 'commit');

  it.concurrent(
    'commits to the branch for a manual promotion',
    withScenario(async s => {
      await s.open(commit(s));
      const details = await s.ended(await s.promote('2.0.0'));
      expect(details.phase).toBe('Succeeded');
      expect(outputOf(details, 'push')).toMatchObject({
        commit: await s.repo.head('main'),
      });
      expect(await s.repo.file('dev/values.yaml')).toContain('tag: 2.0.0');
    }),
  );

  it.concurrent(
    'is not promoted automatically if it is manual',
    withScenario(async s => {
      await s.open(commit(s).replace(/}$/, ', manual: true }'), AUTOMATIC);
      await s.freight('2.0.0');
      expect((await s.stage()).autoPromotion.enabled).toBe(false);
    }),
  );
});

describe('the notification strategy', () => {
  it.concurrent.each([
    ['a person', {}],
    ['a policy', AUTOMATIC],
  ])(
    'sends a notification and makes the freight current, for %s',
    withScenario(async (s, trigger: string, policies: object) => {
      await s.open(
        "{ strategy: notification, message: 'Deploy ${{ freight.alias }}', to: 'group:default/ops' }",
        policies,
      );
      const freight = await s.freight('2.0.0');
      if (trigger === 'a person') {
        await s.request(freight.alias);
      }
      await until(async () => (await s.stage()).current[0]);
      expect((await s.stage()).current).toMatchObject([
        { freight: freight.id },
      ]);
      const { items } = await s.timeline();
      expect(items).toContainEqual(
        expect.objectContaining({
          kind: 'step.notified',
          data: expect.objectContaining({ to: 'group:default/ops' }),
        }),
      );
    }),
  );
});
