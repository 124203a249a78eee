import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { StageView } from '../StageView';
import { Narrowing } from './Narrowing';

describe('a request that depends on a hidden stage', () => {
  const narrowing = new Narrowing({} as StageView, () => true);
  const upstream = {
    id: 'upstream',
    kind: 'upstream',
    status: 'Waiting',
    message: 'Waiting for vault.',
    details: { verified: [], missing: ['vault'] },
  };

  it.each([
    ['declined', 'The stored message.'],
    ['outdated', 'The stored message.'],
    ['waiting', 'Waiting for a stage that you cannot view.'],
  ])('in the state %s says: %s', (state, expected) => {
    const promotion = {
      phase: 'Pending',
      message: 'The stored message.',
      request: { state },
      decision: { requirements: [upstream] },
    } as unknown as Promotion;
    expect(narrowing.promotion(promotion).message).toBe(expected);
  });
});
