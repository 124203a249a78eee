import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../__testUtils__/boards';
import {
  ago,
  makeCondition,
  makeDecision,
  makePromotion,
} from '../__testUtils__/build';
import { rollbackDecision } from './rollbackDecision';

const failure = (what: 'promotion' | 'deployment') => ({
  freight: 'id-of-calm-fox',
  at: ago(3),
  what,
  message: 'It failed.',
});

/** A stage that runs 6.6.0, with 6.5.0 as its last good version. */
function stage(changes: Partial<BoardStage>): BoardStage {
  const since = ago(5);
  const current = [
    { stage: 'prod', origin: 'app', freight: 'id-of-calm-fox', since },
  ];
  const board = guardedBoard({
    current,
    healthy: ['Healthy'],
    rollback: makeDecision('prod', 'brave-otter'),
    ...changes,
  });
  return board.stages.find(({ name }) => name === 'prod')!;
}

const isFalse = (type: string) => [
  makeCondition('prod', type, { status: 'False' }),
];

describe('rollbackDecision', () => {
  it.each<[string, Partial<BoardStage>]>([
    ['its deployment failed', { failures: [failure('deployment')] }],
    ['it is unhealthy', { conditions: isFalse('Healthy') }],
    [
      'a newer version is queued',
      {
        conditions: isFalse('Healthy'),
        queue: [makePromotion('prod', 'loud-magpie', { phase: 'Pending' })],
      },
    ],
  ])('is offered when %s', (_, changes) => {
    expect(rollbackDecision(stage(changes))?.freight).toBe('id-of-brave-otter');
  });

  it.each<[string, Partial<BoardStage>]>([
    ['nothing has failed', {}],
    [
      'a condition that is unrelated to health is False',
      { conditions: isFalse('Lifecycle') },
    ],
    [
      'only a later promotion of it failed',
      { failures: [failure('promotion')] },
    ],
    [
      'a promotion is running',
      {
        conditions: isFalse('Healthy'),
        promotion: makePromotion('prod', 'calm-fox'),
      },
    ],
  ])('is not offered when %s', (_, changes) => {
    expect(rollbackDecision(stage(changes))).toBeUndefined();
  });
});
