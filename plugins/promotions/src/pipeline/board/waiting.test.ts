import {
  makeDecision,
  makeApprovalRequirement,
  makePromotion,
  makeRequirement,
  makeStage,
} from '../../__testUtils__/build';
import { waitingOf } from './waiting';

const lock = makeRequirement('database', {
  kind: 'lock',
  status: 'Waiting',
  message: 'billing holds the lock shared-database.',
});

describe('waitingOf', () => {
  const stage = makeStage('prod', 'quiet-heron', {
    suggestion: makeDecision('prod', 'calm-fox', [
      makeRequirement('upstream'),
      makeApprovalRequirement(),
      lock,
    ]),
  });

  it("uses the board's decision for the promotion's freight", () => {
    expect(waitingOf(stage, makePromotion('prod', 'calm-fox'))).toEqual({
      approvals: 1,
      others: [lock],
    });
  });

  it("returns undefined if the board's decision is for other freight", () => {
    expect(
      waitingOf(stage, makePromotion('prod', 'loud-magpie')),
    ).toBeUndefined();
  });

  it.each(['rejected', 'declined', 'unattainable', 'outdated'] as const)(
    'defers to the message of a request that is %s',
    state => {
      const pending = makePromotion('prod', 'f1', { phase: 'Pending' });
      const suggestion = makeDecision('prod', 'f1', [
        makeApprovalRequirement(),
      ]);
      expect(waitingOf({ suggestion }, pending)).toBeDefined();
      expect(
        waitingOf(
          { suggestion },
          { ...pending, request: { state, since: '' } },
        ),
      ).toBeUndefined();
    },
  );
});
