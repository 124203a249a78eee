import {
  aRequest,
  aStage,
  currentlyIn,
  HOUR,
  minutesAgo,
  MINUTE,
  NOW,
  someFreight,
  verifiedIn,
} from '@promotions/testkit/snapshots';
import { FreightRequest, FreightStatus, RequirementStatus } from '../../model';
import { evaluateAvailability } from './evaluateAvailability';

const ada = 'user:default/ada';

function evaluate(
  sources: Partial<FreightRequest['sources']>,
  status: Partial<FreightStatus> = {},
  now: Date = NOW,
) {
  const availability = evaluateAvailability({
    stage: aStage('prod', { freight: [aRequest(sources)] }),
    freight: someFreight('f1', { status }),
    now,
  });
  const statuses: Record<string, RequirementStatus> = {};
  for (const { id, status: value } of availability.requirements) {
    statuses[id] = value;
  }
  const message = (id: string) =>
    availability.requirements.find(requirement => requirement.id === id)
      ?.message;
  const details = (id: string) =>
    availability.requirements.find(requirement => requirement.id === id)
      ?.details;
  return { ...availability, statuses, message, details };
}

describe('origin', () => {
  it('must be requested, even for cleared freight', () => {
    const { available, requirements } = evaluateAvailability({
      stage: aStage('prod', { freight: [aRequest({}, 'other')] }),
      freight: someFreight('f1', {
        status: { clearedFor: { prod: { by: ada, at: minutesAgo(1) } } },
      }),
      now: NOW,
    });
    expect(available).toBe(false);
    expect(requirements).toEqual([
      {
        id: 'origin',
        kind: 'origin',
        status: 'Unmet',
        message:
          'prod does not take versions from app. It takes versions from other.',
        details: { origin: 'app', requested: ['other'] },
      },
    ]);
  });

  it('is unmet if the stage requests nothing', () => {
    const { requirements } = evaluateAvailability({
      stage: aStage('prod', { freight: [] }),
      freight: someFreight('f1'),
      now: NOW,
    });
    expect(requirements[0].message).toBe(
      'prod does not take versions from app. It takes no versions.',
    );
  });
});

describe('rejection', () => {
  const rejection = { reason: 'CVE-1', by: ada, at: minutesAgo(1) };

  it('for the pipeline blocks even cleared and verified freight', () => {
    const { available, statuses, message } = evaluate(
      { stages: ['dev'], requiredSoakTime: HOUR },
      {
        rejections: [rejection],
        clearedFor: { prod: { by: ada, at: minutesAgo(1) } },
        verifiedIn: verifiedIn({ dev: HOUR }),
      },
    );
    expect(available).toBe(false);
    expect(statuses).toEqual({
      origin: 'Met',
      rejected: 'Unmet',
      upstream: 'NotEvaluated',
      soak: 'NotEvaluated',
    });
    expect(message('rejected')).toBe(
      'Rejected by ada: CVE-1. Blocked in the whole pipeline until the rejection is withdrawn.',
    );
  });

  it('for the stage blocks the freight', () => {
    expect(
      evaluate({}, { rejections: [{ ...rejection, stage: 'prod' }] }).available,
    ).toBe(false);
  });

  it('for another stage is ignored', () => {
    expect(
      evaluate({}, { rejections: [{ ...rejection, stage: 'qa' }] }).available,
    ).toBe(true);
  });
});

describe('clearing', () => {
  it('overrides upstream and soak, and names the user', () => {
    const { available, statuses, message } = evaluate(
      { stages: ['dev'], requiredSoakTime: HOUR },
      { clearedFor: { prod: { by: ada, at: minutesAgo(1), reason: 'fix' } } },
    );
    expect(available).toBe(true);
    expect(statuses).toEqual({
      origin: 'Met',
      rejected: 'Met',
      upstream: 'Overridden',
      soak: 'Overridden',
    });
    expect(message('soak')).toBe('ada skipped upstream stages for prod: fix.');
  });

  it('for another stage is ignored', () => {
    expect(
      evaluate(
        { stages: ['dev'] },
        { clearedFor: { qa: { by: ada, at: minutesAgo(1) } } },
      ).available,
    ).toBe(false);
  });
});

describe('upstream', () => {
  it('is met for a direct request', () => {
    expect(evaluate({ direct: true }).statuses.upstream).toBe('Met');
  });

  it('is met without a soak for a direct request that also lists stages', () => {
    const { available, statuses } = evaluate({
      direct: true,
      stages: ['dev'],
      requiredSoakTime: HOUR,
    });
    expect(available).toBe(true);
    expect(statuses).not.toHaveProperty('soak');
  });

  it.each<
    [string, Partial<FreightRequest['sources']>, string[], boolean, string]
  >([
    ['one upstream', { stages: ['dev'] }, ['dev'], true, 'Verified in dev.'],
    [
      'one upstream',
      { stages: ['dev'] },
      [],
      false,
      'Blocked until verified in dev.',
    ],
    [
      'any of two',
      { stages: ['a', 'b'] },
      ['b'],
      true,
      'Verified in 1 of 2 upstream stages: b.',
    ],
    [
      'any of two',
      { stages: ['a', 'b'] },
      [],
      false,
      'Verified in 0 of 2 upstream stages, 1 required; not yet verified in a and b.',
    ],
    [
      'all of two',
      { stages: ['staging-a', 'staging-b'], availabilityStrategy: 'All' },
      ['staging-a'],
      false,
      'Verified in 1 of 2 upstream stages; not yet verified in staging-b.',
    ],
    [
      'all of two',
      { stages: ['a', 'b'], availabilityStrategy: 'All' },
      ['a', 'b'],
      true,
      'Verified in 2 of 2 upstream stages: a and b.',
    ],
    [
      'a quorum',
      { stages: ['a', 'b', 'c'], availabilityStrategy: { quorum: 2 } },
      ['b'],
      false,
      'Verified in 1 of 3 upstream stages, 2 required; not yet verified in a and c.',
    ],
    [
      'unlisted stages',
      { stages: ['a'] },
      ['b', 'c'],
      false,
      'Blocked until verified in a.',
    ],
    [
      'all, with one listed twice',
      { stages: ['a', 'a'], availabilityStrategy: 'All' },
      ['a'],
      true,
      'Verified in a.',
    ],
    [
      'no upstreams',
      { stages: [], availabilityStrategy: 'All' },
      ['a'],
      false,
      'No upstream stage can verify it.',
    ],
  ])(
    'evaluates %s %j, verified in %j',
    (_, sources, verified, met, message) => {
      const history = Object.fromEntries(verified.map(stage => [stage, 0]));
      const answer = evaluate(sources, { verifiedIn: verifiedIn(history) });
      expect(answer.available).toBe(met);
      expect(answer.statuses.upstream).toBe(met ? 'Met' : 'Unmet');
      expect(answer.message('upstream')).toBe(message);
    },
  );

  it('lists the verified and missing stages', () => {
    const { requirements } = evaluate(
      { stages: ['a', 'b'], availabilityStrategy: 'All' },
      { verifiedIn: verifiedIn({ a: 0 }) },
    );
    expect(requirements.find(({ id }) => id === 'upstream')).toMatchObject({
      who: ['b'],
      details: {
        strategy: 'All',
        required: 2,
        verified: ['a'],
        missing: ['b'],
      },
    });
  });

  it('ignores inherited object properties', () => {
    expect(evaluate({ stages: ['constructor'] }).available).toBe(false);
  });

  it('is not met by unverified current freight', () => {
    expect(
      evaluate({ stages: ['dev'] }, { currentlyIn: currentlyIn({ dev: 90 }) })
        .statuses.upstream,
    ).toBe('Unmet');
  });
});

describe('since', () => {
  it('is when the last required upstream verified the freight', () => {
    const { requirements } = evaluate(
      { stages: ['a', 'b', 'c'], availabilityStrategy: { quorum: 2 } },
      {
        verifiedIn: {
          a: { verifiedAt: minutesAgo(5), longestSoakMs: 0 },
          b: { verifiedAt: minutesAgo(50), longestSoakMs: 0 },
          c: { verifiedAt: minutesAgo(20), longestSoakMs: 0 },
        },
      },
    );
    expect(requirements.find(({ id }) => id === 'upstream')?.since).toBe(
      minutesAgo(20),
    );
  });

  it('is the end of the soak', () => {
    const { requirements } = evaluate(
      { stages: ['dev'], requiredSoakTime: HOUR },
      {
        currentlyIn: currentlyIn({ dev: 90 }),
        verifiedIn: verifiedIn({ dev: 0 }),
      },
    );
    expect(requirements.find(({ id }) => id === 'soak')?.since).toBe(
      minutesAgo(30),
    );
  });

  it('is the creation time for a direct request', () => {
    expect(
      evaluate({ direct: true }).requirements.find(
        ({ id }) => id === 'upstream',
      )?.since,
    ).toBe(someFreight('f1').createdAt);
  });
});

describe('soak', () => {
  const oneHour = { stages: ['dev'], requiredSoakTime: HOUR };

  it('is omitted if no soak time is required', () => {
    expect(
      evaluate({ stages: ['dev'] }, { verifiedIn: verifiedIn({ dev: 0 }) })
        .statuses,
    ).not.toHaveProperty('soak');
  });

  it('is not evaluated until enough upstreams have verified the freight', () => {
    expect(
      evaluate(oneHour, { currentlyIn: currentlyIn({ dev: 90 }) }).statuses,
    ).toMatchObject({ upstream: 'Unmet', soak: 'NotEvaluated' });
  });

  it('counts from entry, not from verification', () => {
    const { available } = evaluate(oneHour, {
      currentlyIn: currentlyIn({ dev: 60 }),
      verifiedIn: { dev: { verifiedAt: minutesAgo(1), longestSoakMs: 0 } },
    });
    expect(available).toBe(true);
  });

  it('waits while the freight is in the stage, and reports until when', () => {
    const answer = evaluate(oneHour, {
      currentlyIn: currentlyIn({ dev: 20 }),
      verifiedIn: verifiedIn({ dev: 0 }),
    });
    expect(answer.statuses.soak).toBe('Waiting');
    expect(answer.availableAt).toBe(minutesAgo(-40));
    expect(answer.message('soak')).toBe('Soaking for 1h in dev.');
    expect(answer.details('soak')).toEqual({
      required: HOUR,
      requiredStages: 1,
      perStage: { dev: { heldMs: 20 * MINUTE, until: minutesAgo(-40) } },
    });
  });

  it('is unmet if the freight left too early', () => {
    const answer = evaluate(oneHour, {
      verifiedIn: verifiedIn({ dev: 59 * MINUTE }),
    });
    expect(answer.statuses.soak).toBe('Unmet');
    expect(answer.availableAt).toBeNull();
    expect(answer.message('soak')).toBe(
      'Replaced in dev after 59m of the 1h soak time.',
    );
  });

  it('is met by a long enough earlier stay', () => {
    const answer = evaluate(oneHour, {
      currentlyIn: currentlyIn({ dev: 1 }),
      verifiedIn: verifiedIn({ dev: HOUR }),
    });
    expect(answer.statuses.soak).toBe('Met');
    expect(answer.message('soak')).toBe('Soaked for 1h in dev.');
  });

  it('does not add up separate stays', () => {
    const answer = evaluate(oneHour, {
      currentlyIn: currentlyIn({ dev: 40 }),
      verifiedIn: verifiedIn({ dev: 40 * MINUTE }),
    });
    expect(answer.availableAt).toBe(minutesAgo(-20));
    expect(answer.details('soak')).toMatchObject({
      perStage: { dev: { heldMs: 40 * MINUTE } },
    });
  });

  it('ignores stages that have not verified the freight', () => {
    const answer = evaluate(
      { stages: ['a', 'b'], requiredSoakTime: HOUR },
      {
        currentlyIn: currentlyIn({ a: 300, b: 10 }),
        verifiedIn: verifiedIn({ b: 0 }),
      },
    );
    expect(answer.statuses.soak).toBe('Waiting');
    expect(answer.availableAt).toBe(minutesAgo(-50));
  });

  it('ends when the required number of stages finish soaking', () => {
    const answer = evaluate(
      {
        stages: ['a', 'b', 'c', 'd'],
        requiredSoakTime: HOUR,
        availabilityStrategy: { quorum: 2 },
      },
      {
        currentlyIn: currentlyIn({ a: 10, b: 30, c: 20 }),
        verifiedIn: verifiedIn({ a: 0, b: 0, c: 0, d: 5 * MINUTE }),
      },
    );
    // b finishes in 30 minutes, and c, the second, in 40.
    expect(answer.availableAt).toBe(minutesAgo(-40));
    expect(answer.message('soak')).toBe(
      'Soaked in 0 of 2 stages. Soaking for 1h in a, b and c. Replaced in d after 5m of the 1h soak time.',
    );
  });

  it('is unmet if the freight is still in too few stages', () => {
    const answer = evaluate(
      {
        stages: ['a', 'b'],
        requiredSoakTime: HOUR,
        availabilityStrategy: 'All',
      },
      {
        currentlyIn: currentlyIn({ a: 10 }),
        verifiedIn: verifiedIn({ a: 0, b: 5 * MINUTE }),
      },
    );
    expect(answer.statuses.soak).toBe('Unmet');
    expect(answer.availableAt).toBeNull();
  });

  it('waits if one stage has finished and the other is soaking', () => {
    const answer = evaluate(
      {
        stages: ['a', 'b'],
        requiredSoakTime: HOUR,
        availabilityStrategy: 'All',
      },
      {
        currentlyIn: currentlyIn({ a: 10 }),
        verifiedIn: verifiedIn({ a: 0, b: HOUR }),
      },
    );
    expect(answer.statuses.soak).toBe('Waiting');
    expect(answer.message('soak')).toBe(
      'Soaked in 1 of 2 stages. Soaking for 1h in a.',
    );
    expect(answer.availableAt).toBe(minutesAgo(-50));
  });
});
