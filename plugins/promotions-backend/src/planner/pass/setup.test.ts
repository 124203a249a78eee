import { aSnapshot, NOW, someFreight } from '@promotions/testkit/snapshots';
import { pass, promotedStage } from './__testUtils__/line';

function passWith({ blocks = true, enabled = true }) {
  const snapshot = aSnapshot([promotedStage('dev')], {
    freight: [someFreight('a')],
    autoPromotion: { dev: { enabled, policy: 'auto' } },
    setupProblems: { dev: [{ message: 'No cluster.', blocks }] },
  });
  return pass(snapshot);
}

it('polls a setup that blocks an automatic promotion', () => {
  expect(passWith({})).toMatchObject({
    awaitingSetup: [{ name: 'dev' }],
    wakeAt: new Date(NOW.getTime() + 45_000).toISOString(),
  });
});

it.each([
  ['a warning', { blocks: false }],
  ['a stage without a waiting promotion', { enabled: false }],
])('does not poll for %s', (_, options) => {
  expect(passWith(options)).toMatchObject({ awaitingSetup: [], wakeAt: null });
});
