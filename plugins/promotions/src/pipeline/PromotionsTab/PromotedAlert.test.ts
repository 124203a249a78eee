import {
  BoardStage,
  CreatePromotionResponse,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import { ago, makeDecision, makePromotion } from '../../__testUtils__/build';
import { isOutdated } from './PromotedAlert';

const request = makePromotion('prod', 'calm-fox', { phase: 'Pending' });
const inState = (state: NonNullable<Promotion['request']>['state']) => ({
  ...request,
  request: { state, since: ago(1) },
});
const response: CreatePromotionResponse = {
  outcome: 'created',
  steps: [],
  promotion: request,
  decision: { ...makeDecision('prod', 'calm-fox'), verdict: 'Waiting' },
};

describe('the confirmation of a request', () => {
  it.each<[string, Partial<BoardStage>, boolean]>([
    ['waits', { queue: [inState('needsApproval')] }, false],
    ['is rejected', { queue: [inState('rejected')] }, true],
    ['is declined', { queue: [inState('declined')] }, true],
    ['has started', { promotion: { ...request, phase: 'Running' } }, true],
    ['is withdrawn or has ended', { queue: [] }, true],
  ])('is outdated unless it waits: it %s', (_, prod, expected) => {
    const board = guardedBoard(prod);
    const revision = board.pipeline.revision - 1;
    expect(isOutdated(board, { response, revision })).toBe(expected);
  });

  it('stays until the board has been refreshed', () => {
    const board = guardedBoard({ queue: [] });
    const { revision } = board.pipeline;
    expect(isOutdated(board, { response, revision })).toBe(false);
  });
});
