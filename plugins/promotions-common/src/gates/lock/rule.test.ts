import {
  aCondition,
  aPromotion,
  minutesAgo,
  someFreight,
} from '../../__testUtils__/builders';
import { aQuestion } from '../../decision/__testUtils__/question';
import { HeldLock, PipelineSnapshot } from '../../model';
import { STEPS_THAT_WAIT_FOR_MERGE } from '../../steps/phase';
import { lockRule } from './rule';

const held = (options: Partial<HeldLock> = {}): HeldLock => ({
  lock: 'database',
  pipelineId: 'p2',
  entityRef: 'component:default/billing',
  stage: 'prod',
  promotionId: 'x',
  since: minutesAgo(3),
  ...options,
});

const ask = (snapshot: Partial<PipelineSnapshot>) =>
  lockRule.evaluate(
    { kind: 'lock', name: 'db', lock: 'database' },
    aQuestion({ snapshot }),
  );

describe('a lock', () => {
  it('is free while nobody holds it, whoever holds another', () => {
    expect(ask({})).toEqual({
      status: 'Met',
      message: 'No other promotion holds the lock database.',
      details: { lock: 'database' },
    });
    expect(ask({ locks: [held({ lock: 'other' })] }).status).toBe('Met');
  });

  it('is waited for while a promotion of another pipeline holds it', () => {
    expect(ask({ locks: [held()] })).toMatchObject({
      status: 'Waiting',
      message:
        'Waits for the lock database, which a promotion to prod of billing holds.',
      since: minutesAgo(3),
      who: ['component:default/billing'],
      details: { lock: 'database', holder: { promotionId: 'x' } },
    });
  });

  it('is waited for while others hold it, though the freight is asked for itself', () => {
    const mine = aPromotion('prod', 'f1', 'Pending', { id: 'mine' });
    expect(ask({ promotions: [mine], locks: [held()] }).status).toBe('Waiting');
  });

  it('names the freight that holds it in the same pipeline', () => {
    const promotion = aPromotion('staging', 'f2', 'Running', { id: 'x' });
    const pending = aPromotion('staging', 'f1', 'Pending', { id: 'y' });
    expect(
      ask({
        freight: [someFreight('f1'), someFreight('f2')],
        promotions: [pending, promotion],
        locks: [held({ pipelineId: 'p1', stage: 'staging' })],
      }).message,
    ).toBe(
      'Waits for the lock database, which the promotion of alias-f2 to staging holds.',
    );
    expect(
      ask({ locks: [held({ pipelineId: 'p1', stage: 'staging' })] }).message,
    ).toBe('Waits for the lock database, which a promotion to staging holds.');
  });

  it.each<['Pending' | 'Running']>([['Pending'], ['Running']])(
    'does not wait for the promotion itself, which is %s',
    phase => {
      expect(
        ask({
          promotions: [aPromotion('prod', 'f1', phase, { id: 'x' })],
          locks: [held({ pipelineId: 'p1' })],
        }).status,
      ).toBe('Met');
    },
  );

  it.each([
    [
      'other freight to the stage',
      aPromotion('prod', 'f2', 'Running', { id: 'x' }),
    ],
    [
      'the freight to another stage',
      aPromotion('staging', 'f1', 'Running', { id: 'x' }),
    ],
    [
      'the freight that ended',
      aPromotion('prod', 'f1', 'Succeeded', { id: 'x' }),
    ],
  ])('waits for a promotion of %s', (_, promotion) => {
    expect(
      ask({ promotions: [promotion], locks: [held({ pipelineId: 'p1' })] })
        .status,
    ).toBe('Waiting');
  });
});

describe('the lock of a set that waits for its merge', () => {
  it.each([
    [['f1', 'c1'], 'Met'],
    [['f1'], 'Waiting'],
  ])('is for %j: %s', (together, status) => {
    expect(
      ask({
        together,
        freight: [
          ...['f0', 'f1'].map(id => someFreight(id)),
          ...['c0', 'c1'].map(id => someFreight(id, { origin: 'chart' })),
        ],
        promotions: [
          aPromotion('prod', 'f0', 'Running', {
            id: 'x',
            freight: ['f0', 'c0'],
            startedAt: minutesAgo(3),
          }),
        ],
        conditions: [
          {
            ...aCondition('prod', 'PullRequestOpen', 'True'),
            freight: 'f0',
            source: `promotion:${STEPS_THAT_WAIT_FOR_MERGE[0]}`,
            observedAt: minutesAgo(1),
          },
        ],
        locks: [held({ pipelineId: 'p1' })],
      }).status,
    ).toBe(status);
  });
});
