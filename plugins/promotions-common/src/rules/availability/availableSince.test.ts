import {
  aRequest,
  aStage,
  currentlyIn,
  HOUR,
  MINUTE,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import { FreightRequest, FreightStatus } from '../../model';
import { evaluateAvailability } from './evaluateAvailability';

type Sources = Partial<FreightRequest['sources']>;

const verified = (stages: Record<string, [minutes: number, soak?: number]>) =>
  Object.fromEntries(
    Object.entries(stages).map(([stage, [minutes, soak = 0]]) => [
      stage,
      { verifiedAt: minutesAgo(minutes), longestSoakMs: soak * MINUTE },
    ]),
  );

const clearedAt = (minutes: number) => ({
  prod: { by: 'user:default/ada', at: minutesAgo(minutes) },
});

const lifted = (minutes: number, stage?: string) => ({
  by: 'user:default/ada',
  at: minutesAgo(minutes),
  stage,
});

const evaluate = (
  sources: Sources,
  status: Partial<FreightStatus>,
  now: Date = NOW,
) =>
  evaluateAvailability({
    stage: aStage('prod', { freight: [aRequest(sources)] }),
    freight: someFreight('f1', { createdAt: minutesAgo(200), status }),
    now,
  });

const since = (...args: Parameters<typeof evaluate>) =>
  evaluate(...args).availableSince;

describe('availableSince', () => {
  it('is the creation time for a direct request', () => {
    expect(since({ direct: true }, {})).toBe(minutesAgo(200));
  });

  it.each<[FreightRequest['sources']['availabilityStrategy'], number]>([
    ['Any', 90],
    [{ quorum: 2 }, 40],
    ['All', 10],
  ])(
    'is when enough upstreams verified it: %j',
    (availabilityStrategy, minutes) => {
      expect(
        since(
          { stages: ['a', 'b', 'c'], availabilityStrategy },
          { verifiedIn: verified({ a: [40], b: [10], c: [90] }) },
        ),
      ).toBe(minutesAgo(minutes));
    },
  );

  describe('with a soak time', () => {
    const sources: Sources = { stages: ['a', 'b'], requiredSoakTime: HOUR };

    it('is the end of the soak in the current stage', () => {
      expect(
        since(sources, {
          verifiedIn: verified({ a: [95] }),
          currentlyIn: currentlyIn({ a: 100 }),
        }),
      ).toBe(minutesAgo(40));
    });

    it('is the verification time if that is later', () => {
      expect(
        since(sources, {
          verifiedIn: verified({ a: [5] }),
          currentlyIn: currentlyIn({ a: 100 }),
        }),
      ).toBe(minutesAgo(5));
    });

    it('waits for the required number of stages', () => {
      expect(
        since(
          { ...sources, availabilityStrategy: 'All' },
          {
            verifiedIn: verified({ a: [95], b: [80] }),
            currentlyIn: currentlyIn({ a: 100, b: 85 }),
          },
        ),
      ).toBe(minutesAgo(25));
    });

    it('assumes the latest possible end for an earlier stay', () => {
      // It stayed for 70 minutes and was verified 100 minutes ago.
      const status = { verifiedIn: verified({ a: [100, 70] }) };
      expect(since(sources, status)).toBe(minutesAgo(40));
      expect(
        since(sources, { ...status, currentlyIn: currentlyIn({ a: 10 }) }),
      ).toBe(minutesAgo(40));
    });

    it('is never later than now', () => {
      const status = { verifiedIn: verified({ a: [10, 70] }) };
      expect(evaluate(sources, status)).toMatchObject({
        available: true,
        availableSince: minutesAgo(0),
      });
    });
  });

  describe('with a clearing', () => {
    const sources: Sources = { stages: ['a'] };

    it.each<[string, Partial<FreightStatus>, number]>([
      ['not otherwise available', {}, 30],
      ['verified later', { verifiedIn: verified({ a: [10] }) }, 30],
      ['verified earlier', { verifiedIn: verified({ a: [50] }) }, 50],
    ])(
      'is the earlier of clearing and verification: %s',
      (_, status, minutes) => {
        expect(since(sources, { ...status, clearedFor: clearedAt(30) })).toBe(
          minutesAgo(minutes),
        );
      },
    );

    it('is the clearing time during a soak', () => {
      const answer = evaluate(
        { ...sources, requiredSoakTime: HOUR },
        {
          verifiedIn: verified({ a: [20] }),
          currentlyIn: currentlyIn({ a: 25 }),
          clearedFor: clearedAt(3),
        },
      );
      expect(answer.availableSince).toBe(minutesAgo(3));
      expect(answer.requirements.map(r => [r.id, r.since])).toEqual([
        ['origin', undefined],
        ['rejected', undefined],
        ['upstream', minutesAgo(3)],
        ['soak', minutesAgo(3)],
      ]);
    });
  });

  describe('with a withdrawn rejection', () => {
    const sources: Sources = { stages: ['a'] };
    const status = { verifiedIn: verified({ a: [50] }) };

    it.each<[string, FreightStatus['liftedRejections'], number]>([
      ['counts one for the pipeline', [lifted(20)], 20],
      ['counts one for the stage', [lifted(20, 'prod')], 20],
      ['ignores one for another stage', [lifted(20, 'qa')], 50],
      ['ignores one withdrawn before verification', [lifted(70)], 50],
      [
        'uses the last of several',
        [lifted(9, 'prod'), lifted(20), lifted(30)],
        9,
      ],
      ['uses the last of several in any order', [lifted(30), lifted(9)], 9],
    ])('%s', (_, liftedRejections, minutes) => {
      expect(since(sources, { ...status, liftedRejections })).toBe(
        minutesAgo(minutes),
      );
    });

    it('reports who withdrew it and when', () => {
      expect(
        evaluate(sources, { ...status, liftedRejections: [lifted(20)] })
          .requirements[1],
      ).toEqual({
        id: 'rejected',
        kind: 'rejected',
        status: 'Met',
        message: 'The rejection was withdrawn.',
        since: minutesAgo(20),
      });
    });

    it('also applies to cleared freight', () => {
      expect(
        since(sources, {
          clearedFor: clearedAt(80),
          liftedRejections: [lifted(20)],
        }),
      ).toBe(minutesAgo(20));
    });
  });

  it.each<[string, Sources, Partial<FreightStatus>]>([
    ['it is not verified', { stages: ['a'] }, {}],
    [
      'it is soaking',
      { stages: ['a'], requiredSoakTime: HOUR },
      {
        verifiedIn: verified({ a: [5] }),
        currentlyIn: currentlyIn({ a: 5 }),
      },
    ],
    [
      'it is rejected',
      { direct: true },
      {
        rejections: [
          { reason: 'CVE', by: 'user:default/ada', at: minutesAgo(1) },
        ],
        liftedRejections: [lifted(20)],
      },
    ],
  ])('is null while %s', (_, sources, status) => {
    expect(since(sources, status)).toBeNull();
  });
});
