import {
  aCondition,
  aPromotion,
  aSnapshot,
  aStage,
  currentlyIn,
  MINUTE,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import { Condition, ConditionGate, PipelineSnapshot } from '../../model';
import { evaluateStepCondition, StepConditionQuery } from './stepConditions';

function evaluate(
  gate: Partial<ConditionGate>,
  conditions: Condition[],
  more: Partial<StepConditionQuery> = {},
  state: Partial<PipelineSnapshot> = {},
) {
  return evaluateStepCondition(
    aSnapshot([aStage('dev', { targets: ['eu', 'us'] })], {
      freight: [
        someFreight('f1', { status: { currentlyIn: currentlyIn({ dev: 2 }) } }),
      ],
      conditions,
      ...state,
    }),
    {
      gate: {
        kind: 'condition',
        name: 'ready',
        stage: 'dev',
        type: 'Ready',
        for: 0,
        sameFreight: false,
        equals: 'True',
        ...gate,
      },
      freight: 'f1',
      ...more,
    },
    NOW,
  );
}

const ready = aCondition('dev', 'Ready', 'True');
const eu = { ...ready, target: 'eu' };
const us = { ...ready, target: 'us' };

describe('a condition that a step waits for', () => {
  it('is met if it satisfies the comparisons', () => {
    expect(evaluate({}, [ready])).toEqual({
      status: 'Met',
      message: 'Ready is True in dev.',
      condition: ready,
    });
  });

  it('waits if it does not match or has not been reported', () => {
    const unready = { ...ready, status: 'False' };
    expect(evaluate({}, [unready])).toEqual({
      status: 'Waiting',
      message: 'Ready is False in dev. It must be True.',
      condition: unready,
    });
    expect(evaluate({}, [])).toEqual({
      status: 'Waiting',
      message: 'Ready has not been reported for dev.',
    });
    expect(evaluate({ stage: 'qa' }, [ready]).message).toBe(
      'Ready has not been reported for qa.',
    );
  });

  it('must hold for the required time', () => {
    expect(evaluate({ for: 45 * MINUTE }, [ready])).toMatchObject({
      status: 'Waiting',
      until: minutesAgo(-15),
    });
  });

  it('counts only if observed after the step started', () => {
    const at = (minutes: number) =>
      evaluate({}, [ready], { observedSince: minutesAgo(minutes) }).status;
    expect(at(2)).toBe('Met');
    expect(at(1)).toBe('Met');
    expect(at(0)).toBe('Waiting');
  });

  it("with sameFreight, counts from the freight's arrival", () => {
    const about = { ...ready, freight: 'f1' };
    const mine = { sameFreight: true, for: MINUTE };
    expect(evaluate(mine, [ready]).status).toBe('Waiting');
    expect(evaluate(mine, [about])).toMatchObject({ status: 'Met' });
    expect(evaluate({ ...mine, for: 5 * MINUTE }, [about])).toMatchObject({
      until: minutesAgo(-3),
    });
  });

  it('can be about freight that is not in the snapshot', () => {
    const about = { ...ready, freight: 'old' };
    const mine = { sameFreight: true, for: 5 * MINUTE };
    expect(evaluate(mine, [about], { freight: 'old' }).status).toBe('Met');
  });
});

describe('failWhen', () => {
  const fails = { failWhen: { equals: 'False' } };
  const bad = { status: 'False', message: 'HTTP 500.' };

  it('fails immediately for the stage or a target', () => {
    expect(evaluate({}, [{ ...ready, ...bad }], fails)).toEqual({
      status: 'Failed',
      message: 'Ready is False in dev (HTTP 500).',
      condition: { ...ready, ...bad },
    });
    expect(
      evaluate({}, [eu, { ...us, status: 'False', reason: 'Crashed' }], fails),
    ).toMatchObject({
      status: 'Failed',
      message: 'Ready is False in dev/us (Crashed).',
    });
  });

  it.each<[string, Partial<ConditionGate>, Condition[], string]>([
    ['ignores a status that does not match', {}, [eu, us], 'Met'],
    [
      'ignores another type',
      {},
      [ready, { ...us, ...bad, type: 'Smoke' }],
      'Met',
    ],
    [
      'ignores another target',
      { target: 'eu' },
      [eu, { ...us, ...bad }],
      'Met',
    ],
    [
      'fails for its target',
      { target: 'us' },
      [eu, { ...us, ...bad }],
      'Failed',
    ],
    [
      'ignores other freight',
      { sameFreight: true },
      [{ ...ready, ...bad, freight: 'f0' }],
      'Waiting',
    ],
    [
      'fails for its freight',
      { sameFreight: true },
      [{ ...ready, ...bad, freight: 'f1' }],
      'Failed',
    ],
  ])('%s', (_what, gate, conditions, status) => {
    expect(evaluate(gate, conditions, fails).status).toBe(status);
  });

  it('treats an expired condition as Unknown', () => {
    const expired = { ...ready, ...bad, expiresAt: minutesAgo(1) };
    expect(evaluate({}, [expired], fails).status).toBe('Waiting');
    expect(
      evaluate({}, [expired], { failWhen: { equals: 'Unknown' } }).status,
    ).toBe('Failed');
  });
});

describe.each(['Running', 'Succeeded'] as const)(
  'a condition about another member of a set that is %s',
  phase => {
    const freight = ['f1', 'chart'];
    const state = {
      promotions: [
        aPromotion('dev', 'f1', phase, {
          id: 'set',
          freight,
          startedAt: minutesAgo(5),
        }),
      ],
      current: (phase === 'Running' ? [] : freight).map(id => ({
        stage: 'dev',
        origin: id,
        freight: id,
        promotionId: 'set',
        since: minutesAgo(2),
      })),
    };

    it.each([
      ['True', 4, 'Met'],
      ['False', 4, 'Failed'],
      ['True', 6, 'Waiting'],
      ['False', 6, 'Waiting'],
    ])(
      'counts from the start of the promotion: %s, %d minutes ago',
      (status, ago, answer) => {
        const report = {
          ...ready,
          status,
          freight: 'chart',
          observedAt: minutesAgo(ago),
        };
        expect(
          evaluate(
            { sameFreight: true },
            [report],
            { failWhen: { equals: 'False' } },
            state,
          ).status,
        ).toBe(answer);
      },
    );
  },
);
