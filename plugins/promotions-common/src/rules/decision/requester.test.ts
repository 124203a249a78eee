import {
  aPromotion,
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import { Approval, Promotion } from '../../model';
import { createDecider, decide } from './decide';

const prod = aStage('prod', {
  gates: [
    {
      kind: 'approval',
      name: 'release',
      count: 1,
      from: [],
      preventSelfApproval: true,
    },
  ],
});
const freight = someFreight('f1');

const ada = 'user:default/ada';
const bob = 'user:default/bob';

const approvalOf = (by: string): Approval => ({
  stage: 'prod',
  freight: 'f1',
  gate: 'release',
  by,
  decision: 'approve',
  at: minutesAgo(5),
});

/** Whether ada's approval counts for the resolved requester. */
const counts = (options: {
  promotions?: Promotion[];
  actor?: string;
  requestedBy?: string;
}) => {
  const snapshot = aSnapshot([aStage('staging'), prod], {
    freight: [freight],
    promotions: options.promotions ?? [],
    approvals: [approvalOf(ada)],
  });
  const decider = createDecider(snapshot, NOW, { actor: options.actor });
  return decider(prod, freight, options.requestedBy).verdict === 'Eligible';
};

describe('the requester', () => {
  it('is unset by default', () => {
    expect(counts({})).toBe(true);
  });

  it('is the actor in decide', () => {
    const snapshot = aSnapshot([prod], {
      freight: [freight],
      approvals: [approvalOf(ada)],
    });
    const verdictFor = (actor: string) =>
      decide({ snapshot, stage: prod, freight, now: NOW, actor }).verdict;
    expect(verdictFor(ada)).toBe('Waiting');
    expect(verdictFor(bob)).toBe('Eligible');
  });

  it('is the actor in createDecider', () => {
    expect(counts({ actor: ada })).toBe(false);
    expect(counts({ actor: bob })).toBe(true);
  });

  it.each<['Pending' | 'Running']>([['Pending'], ['Running']])(
    'of a %s promotion takes precedence over the actor',
    phase => {
      const by = (requestedBy: string) => [
        aPromotion('prod', 'f1', phase, { requestedBy }),
      ];
      expect(counts({ promotions: by(ada), actor: bob })).toBe(false);
      expect(counts({ promotions: by(bob), actor: ada })).toBe(true);
      expect(counts({ promotions: by('policy:fast'), actor: ada })).toBe(true);
    },
  );

  it.each([
    ['has ended', aPromotion('prod', 'f1', 'Failed', { requestedBy: ada })],
    [
      'is for other freight',
      aPromotion('prod', 'f2', 'Pending', { requestedBy: ada }),
    ],
    [
      'is for another stage',
      aPromotion('staging', 'f1', 'Pending', { requestedBy: ada }),
    ],
  ])('is not taken from a promotion that %s', (_, promotion) => {
    expect(counts({ promotions: [promotion], actor: bob })).toBe(true);
  });

  it('can be set explicitly', () => {
    const promotions = [
      aPromotion('prod', 'f1', 'Pending', { requestedBy: bob }),
    ];
    expect(counts({ promotions, actor: bob, requestedBy: ada })).toBe(false);
    expect(counts({ promotions, actor: ada, requestedBy: bob })).toBe(true);
  });
});
