import {
  aRequest,
  aStage,
  currentlyIn,
  HOUR,
  minutesAgo,
  NOW,
  someFreight,
  verifiedIn,
} from '@promotions/testkit/snapshots';
import { FreightRequest, FreightStatus } from '../../model';
import { evaluateAvailability } from './evaluateAvailability';
import { requiredUpstreams } from './strategy';

const RITA = 'user:default/rita';

function requirements(
  sources: Partial<FreightRequest['sources']>,
  status: Partial<FreightStatus>,
  now = NOW,
) {
  const stage = aStage('prod', { freight: [aRequest(sources)] });
  const freight = someFreight('f1', { status });
  return evaluateAvailability({ stage, freight, now }).requirements;
}

const soaking = { stages: ['a', 'b'], requiredSoakTime: HOUR };

describe('availability requirements', () => {
  it('are met for a direct request', () => {
    expect(requirements({}, {})).toEqual([
      {
        id: 'origin',
        kind: 'origin',
        status: 'Met',
        message: 'The version comes from the origin app, as prod requires.',
      },
      {
        id: 'rejected',
        kind: 'rejected',
        status: 'Met',
        message: 'Not rejected.',
      },
      {
        id: 'upstream',
        kind: 'upstream',
        status: 'Met',
        message: 'Not required: prod takes new versions directly.',
        since: minutesAgo(60),
      },
    ]);
  });

  it('report who rejected the freight and why, and omit an unused soak', () => {
    const rejection = { by: RITA, reason: 'It leaks.', at: minutesAgo(5) };
    const status = { rejections: [rejection] };
    const [, rejected, ...rest] = requirements(soaking, status);
    expect(rejected).toEqual({
      id: 'rejected',
      kind: 'rejected',
      status: 'Unmet',
      message:
        'Rejected by rita: It leaks. Blocked in the whole pipeline until the rejection is withdrawn.',
      since: minutesAgo(5),
      details: rejection,
    });
    expect(rest).toEqual(
      ['upstream', 'soak'].map(rule => ({
        id: rule,
        kind: rule,
        status: 'NotEvaluated',
        message: 'Evaluated once the rejection is withdrawn.',
      })),
    );
    expect(requirements({ stages: ['a'] }, status).map(({ id }) => id)).toEqual(
      ['origin', 'rejected', 'upstream'],
    );
  });

  it('name the missing upstreams and skip the soak', () => {
    expect(requirements(soaking, {}).slice(2)).toEqual([
      {
        id: 'upstream',
        kind: 'upstream',
        status: 'Unmet',
        message:
          'Verified in 0 of 2 upstream stages, 1 required; not yet verified in a and b.',
        who: ['a', 'b'],
        details: {
          strategy: 'Any',
          required: 1,
          verified: [],
          missing: ['a', 'b'],
        },
      },
      {
        id: 'soak',
        kind: 'soak',
        status: 'NotEvaluated',
        message: 'Evaluated once enough upstream stages have verified it.',
      },
    ]);
  });

  it('count cleared freight from the clearing or earlier', () => {
    const clearing = { by: RITA, at: minutesAgo(20) };
    const cleared = (status: Partial<FreightStatus>) =>
      requirements(
        { stages: ['a'] },
        { clearedFor: { prod: clearing }, ...status },
      ).slice(2);
    expect(cleared({})).toEqual([
      {
        id: 'upstream',
        kind: 'upstream',
        status: 'Overridden',
        message: 'rita skipped upstream stages for prod.',
        since: minutesAgo(20),
        details: { clearing },
      },
    ]);
    expect(cleared({ verifiedIn: verifiedIn({ a: 0 }) })).toMatchObject([
      { since: minutesAgo(60) },
    ]);
  });

  it('name the soaking stages and their elapsed times', () => {
    const [, , , soak] = requirements(soaking, {
      verifiedIn: verifiedIn({ a: 0, b: 0 }),
      currentlyIn: currentlyIn({ a: 40, b: 10 }),
    });
    expect(soak).toEqual({
      id: 'soak',
      kind: 'soak',
      status: 'Waiting',
      message: 'Soaking for 1h in a and b.',
      until: minutesAgo(-20),
      who: ['a', 'b'],
      details: {
        required: HOUR,
        requiredStages: 1,
        perStage: {
          a: { heldMs: (HOUR * 2) / 3, until: minutesAgo(-20) },
          b: { heldMs: HOUR / 6, until: minutesAgo(-50) },
        },
      },
    });
  });

  it('are met exactly when the soak ends', () => {
    const [, , , soak] = requirements(
      { ...soaking, availabilityStrategy: 'All' },
      {
        verifiedIn: verifiedIn({ a: 2 * HOUR, b: 0 }),
        currentlyIn: currentlyIn({ b: 60 }),
      },
    );
    expect(soak).toMatchObject({
      status: 'Met',
      message: 'Soaked for 1h in a and b.',
      since: NOW.toISOString(),
      details: { perStage: { a: { heldMs: 2 * HOUR }, b: { heldMs: HOUR } } },
    });
    expect(soak.until).toBeUndefined();
  });

  it('name only the stages that are still soaking', () => {
    const [, , , soak] = requirements(
      { ...soaking, availabilityStrategy: 'All' },
      {
        verifiedIn: verifiedIn({ a: HOUR, b: 0 }),
        currentlyIn: currentlyIn({ b: 30 }),
      },
    );
    expect(soak).toMatchObject({ status: 'Waiting', who: ['b'] });
  });

  it('omit a stage that finishes soaking right now', () => {
    const [, , , soak] = requirements(
      { ...soaking, availabilityStrategy: 'All' },
      {
        verifiedIn: verifiedIn({ a: 0, b: 0 }),
        currentlyIn: currentlyIn({ a: 60, b: 30 }),
      },
    );
    expect(soak).toMatchObject({
      status: 'Waiting',
      message: 'Soaked in 1 of 2 stages. Soaking for 1h in b.',
      who: ['b'],
      until: minutesAgo(-30),
    });
    expect(soak.details?.perStage).toEqual({
      a: { heldMs: HOUR },
      b: { heldMs: HOUR / 2, until: minutesAgo(-30) },
    });
  });

  it('throw for an unknown strategy', () => {
    expect(() => requiredUpstreams('Most' as never, 2)).toThrow(
      "Unknown availability strategy 'Most'.",
    );
  });
});
