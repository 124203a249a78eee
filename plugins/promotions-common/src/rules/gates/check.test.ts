import {
  aCondition,
  MINUTE,
  minutesAgo,
  NOW,
} from '@promotions/testkit/snapshots';
import { aGateContext } from '../decision/__testUtils__/gateContext';
import { gateFingerprint } from '../decision/fingerprint';
import { CheckAnswer, CheckGate, PipelineSnapshot } from '../../model';
import { checkRule } from './check';

const gate: CheckGate = {
  kind: 'check',
  name: 'calendar',
  uses: 'http',
  config: { url: 'https://change.example.com/api/open' },
  ttl: 10 * MINUTE,
  timeout: 1000,
  giveUpAfter: 60 * MINUTE,
};

const withExpression: CheckGate = {
  ...gate,
  expect: 'response.body.open == false',
};

function storedCheck(
  of: CheckGate,
  options: Partial<CheckAnswer> & { answered?: Partial<Answer> } = {},
): CheckAnswer {
  const { answered, ...rest } = options;
  return {
    stage: 'prod',
    freight: 'f1',
    gate: 'asked',
    fingerprint: gateFingerprint(of),
    failures: 0,
    askAgainAt: minutesAgo(0),
    ...(answered
      ? { answer: { at: minutesAgo(4), status: 'True', ...answered } }
      : {}),
    ...rest,
  };
}

type Answer = NonNullable<CheckAnswer['answer']>;

const evaluate = (
  of: CheckGate,
  checks: CheckAnswer[],
  options: { now?: number; snapshot?: Partial<PipelineSnapshot> } = {},
) =>
  checkRule.evaluate(
    of,
    aGateContext({
      snapshot: { checks, ...options.snapshot },
      now: options.now ?? NOW.getTime(),
    }),
  );

const after = (minutes: number) => NOW.getTime() + minutes * MINUTE;

describe('a check', () => {
  it('waits for its first result', () => {
    const answer = evaluate(gate, []);
    expect(answer).toMatchObject({
      status: 'Waiting',
      message: 'Waiting for the http check.',
      who: ['http'],
    });
    expect(answer).not.toHaveProperty('until');
  });

  it.each([
    ['True', 'Met', 'The http check returned True (open).'],
    ['False', 'Unmet', 'The http check returned False (open). Expected True.'],
    [
      'Unknown',
      'Unmet',
      'The http check returned Unknown (open). Expected True.',
    ],
  ])(
    'without an expression and with status %s is %s',
    (status, is, message) => {
      expect(
        evaluate(gate, [
          storedCheck(gate, {
            answered: { status, message: 'open', url: 'https://c.example.com' },
          }),
        ]),
      ).toMatchObject({
        status: is,
        message,
        since: minutesAgo(4),
        until: minutesAgo(-6),
        url: 'https://c.example.com',
      });
    },
  );

  it.each([
    [{ status: 'Unknown', pending: true }, 'Waiting'],
    [{ status: 'Unknown', reason: 'Pending' }, 'Unmet'],
    [{ status: 'False', pending: true }, 'Unmet'],
  ])('waits only for a pending result: %j is %s', (answered, is) => {
    expect(evaluate(gate, [storedCheck(gate, { answered })]).status).toBe(is);
  });

  it.each(['True', 'False'])(
    'includes the result in the details: %s',
    status => {
      expect(
        evaluate(gate, [storedCheck(gate, { answered: { status } })]),
      ).toMatchObject({
        who: ['http'],
        details: { uses: 'http', answer: { at: minutesAgo(4), status } },
      });
    },
  );

  it.each([
    [false, 'False', 'Met', 'meets `response.body.open == false` (HTTP).'],
    [true, 'True', 'Unmet', 'does not meet `response.body.open == false`.'],
  ])('is decided by its expression: %s', (open, result, status, message) => {
    expect(
      evaluate(withExpression, [
        storedCheck(withExpression, {
          answered: {
            status: result,
            message: 'HTTP',
            response: { body: { open } },
          },
        }),
      ]),
    ).toMatchObject({
      status,
      message: `The check's response ${message}`,
    });
  });

  it.each<[string, unknown, RegExp]>([
    ['cannot be evaluated', { body: {} }, /Field 'open' not found/],
    ['has no response to read', undefined, /cannot be evaluated/],
  ])('is unmet if its expression %s', (_, response, message) => {
    const answer = evaluate(withExpression, [
      storedCheck(withExpression, { answered: { response } }),
    ]);
    expect(answer.status).toBe('Unmet');
    expect(answer.message).toMatch(message);
    expect(answer.details?.error).toBeDefined();
  });

  it('exposes the status and the gate variables to its expression', () => {
    const expect2 =
      "status == 'ok' && freight.id == 'f1' && stage.name == 'prod'";
    const wide = { ...gate, expect: expect2 };
    expect(
      evaluate(wide, [storedCheck(wide, { answered: { status: 'ok' } })])
        .status,
    ).toBe('Met');
  });

  it('uses a result until its TTL ends', () => {
    const checks = [storedCheck(gate, { answered: {} })];
    expect(evaluate(gate, checks, { now: after(6) - 1 }).status).toBe('Met');
    expect(evaluate(gate, checks, { now: after(6) })).toMatchObject({
      status: 'Waiting',
      message: 'Waiting for the http check.',
    });
  });

  it.each<[string, Partial<CheckAnswer>]>([
    ['for an earlier version of the gate', { fingerprint: 'other' }],
    ['for another gate', { gate: 'other' }],
    ['for other freight', { freight: 'f2' }],
    ['for another stage', { stage: 'staging' }],
  ])('ignores a result %s', (_, other) => {
    expect(
      evaluate(gate, [storedCheck(gate, { answered: {}, ...other })]).status,
    ).toBe('Waiting');
  });

  it('gives up after giveUpAfter without a response', () => {
    const checks = [
      storedCheck(gate, {
        unansweredSince: minutesAgo(20),
        error: 'Connection refused',
        failures: 3,
      }),
    ];
    expect(evaluate(gate, checks)).toMatchObject({
      status: 'Waiting',
      message: 'Waiting for the http check. Connection refused.',
      since: minutesAgo(20),
      until: minutesAgo(-40),
      details: { failures: 3 },
    });
    expect(evaluate(gate, checks, { now: after(40) - 1 }).status).toBe(
      'Waiting',
    );
    const given = evaluate(gate, checks, { now: after(40) });
    expect(given).toMatchObject({
      status: 'Unmet',
      message: 'No response from the http check for 1h. Connection refused.',
    });
    expect(given).not.toHaveProperty('until');
  });

  it('reports no change if it stays unmet', () => {
    // The result expires after the engine has given up.
    const checks = [
      storedCheck(gate, {
        answered: { status: 'False' },
        unansweredSince: minutesAgo(58),
      }),
    ];
    expect(evaluate(gate, checks)).not.toHaveProperty('until');
  });

  it('changes when a condition that its expression reads expires', () => {
    const readsCondition = {
      ...gate,
      expect: "conditions.staging.Healthy.status == 'True'",
    };
    expect(
      evaluate(
        readsCondition,
        [storedCheck(readsCondition, { answered: {} })],
        {
          snapshot: {
            conditions: [
              aCondition('staging', 'Healthy', 'True', {
                expiresAt: minutesAgo(-2),
              }),
            ],
          },
        },
      ),
    ).toMatchObject({ status: 'Met', until: minutesAgo(-2) });
  });
});
