import {
  aCondition,
  aPromotion,
  minutesAgo,
  someFreight,
} from '@promotions/testkit/snapshots';
import { aGateContext } from '../decision/__testUtils__/gateContext';
import { HeldLock, PipelineSnapshot } from '../../model';
import { STEPS_THAT_WAIT_FOR_MERGE } from '../../execution/steps/phase';
import { lockRule } from './lock';

const held = (options: Partial<HeldLock> = {}): HeldLock => ({
  lock: 'database',
  pipelineId: 'p2',
  entityRef: 'component:default/billing',
  stage: 'prod',
  promotionId: 'x',
  since: minutesAgo(3),
  ...options,
});

const evaluate = (snapshot: Partial<PipelineSnapshot>) =>
  lockRule.evaluate(
    { kind: 'lock', name: 'db', lock: 'database' },
    aGateContext({ snapshot }),
  );

describe('a lock', () => {
  it('is met while the lock is free', () => {
    expect(evaluate({})).toEqual({
      status: 'Met',
      message: 'Lock database is available.',
      details: { lock: 'database' },
    });
    expect(evaluate({ locks: [held({ lock: 'other' })] }).status).toBe('Met');
  });

  it("waits while another pipeline's promotion holds it", () => {
    expect(evaluate({ locks: [held()] })).toMatchObject({
      status: 'Waiting',
      message:
        'Waiting for lock database, held by a promotion of billing to prod.',
      since: minutesAgo(3),
      who: ['component:default/billing'],
      details: { lock: 'database', holder: { promotionId: 'x' } },
    });
  });

  it('waits for another holder even if the freight has a pending promotion', () => {
    const mine = aPromotion('prod', 'f1', 'Pending', { id: 'mine' });
    expect(evaluate({ promotions: [mine], locks: [held()] }).status).toBe(
      'Waiting',
    );
  });

  it("names the holder's freight in the same pipeline", () => {
    const promotion = aPromotion('staging', 'f2', 'Running', { id: 'x' });
    const pending = aPromotion('staging', 'f1', 'Pending', { id: 'y' });
    expect(
      evaluate({
        freight: [someFreight('f1'), someFreight('f2')],
        promotions: [pending, promotion],
        locks: [held({ pipelineId: 'p1', stage: 'staging' })],
      }).message,
    ).toBe(
      'Waiting for lock database, held by the promotion of alias-f2 to staging.',
    );
    expect(
      evaluate({ locks: [held({ pipelineId: 'p1', stage: 'staging' })] })
        .message,
    ).toBe('Waiting for lock database, held by a promotion to staging.');
  });

  it.each<['Pending' | 'Running']>([['Pending'], ['Running']])(
    'does not wait for its own %s promotion',
    phase => {
      expect(
        evaluate({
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
      'the freight that has ended',
      aPromotion('prod', 'f1', 'Succeeded', { id: 'x' }),
    ],
  ])('waits for a promotion of %s', (_, promotion) => {
    expect(
      evaluate({ promotions: [promotion], locks: [held({ pipelineId: 'p1' })] })
        .status,
    ).toBe('Waiting');
  });
});

describe('a lock held by a set that waits for a merge', () => {
  it.each([
    [['f1', 'c1'], 'Met'],
    [['f1'], 'Waiting'],
  ])('for the new set %j is %s', (together, status) => {
    expect(
      evaluate({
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
