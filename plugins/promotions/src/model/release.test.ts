import {
  Promotion,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import { makeFreight, makePromotion } from '../__testUtils__/build';
import { releaseOf, rolledBackFrom } from './release';

describe('releaseOf', () => {
  it.each([
    ['2026-01-10T13:00:00.000Z', '2026-01-10T13:00:00.000Z'],
    ['2026-01-10T11:00:00.000Z', '2026-01-10T12:00:00.000Z'],
  ])('with a run that ended at %s ends at %s', (finishedAt, expected) => {
    const promotion = {
      finishedAt: '2026-01-10T12:00:00.000Z',
      outcome: { state: 'Failed', runId: 'r1' },
    } as Promotion;

    const { endedAt } = releaseOf(promotion, { finishedAt } as StageRun);

    expect(endedAt).toBe(expected);
  });
});

it('does not call the fix after a rollback by hand a rollback', () => {
  const freight = [
    makeFreight('fix', '1.1.1', { age: 1 }),
    makeFreight('bad', '1.1.0', { age: 9 }),
  ];
  const releases = [
    makePromotion('prod', 'fix', { phase: 'Succeeded' }),
    makePromotion('prod', 'bad', {
      phase: 'Succeeded',
      outcome: { state: 'RolledBack' },
    }),
  ].map(promotion => releaseOf(promotion));
  const byId = new Map(freight.map(item => [item.id, item]));
  expect(rolledBackFrom(releases[0], releases, byId)).toBeUndefined();
});
