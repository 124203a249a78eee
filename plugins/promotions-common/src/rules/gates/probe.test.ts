import { HOUR, MINUTE, minutesAgo, NOW } from '@promotions/testkit/snapshots';
import {
  anApproval,
  aGateContext,
} from '../decision/__testUtils__/gateContext';
import { Approval, ApprovalGate, PipelineSnapshot } from '../../model';
import { approvalRule } from './approval/rule';
import { isFreezeOver } from './freeze';
import { windowStatus } from './window';

const between = (from: number, to: number) => ({
  from: minutesAgo(from),
  to: minutesAgo(to),
});

const unreadable = { schedule: 'nonsense', duration: HOUR, timeZone: 'UTC' };

describe('probing an approval gate', () => {
  const unavailable = {
    owners: [],
    members: {},
    unknownUsers: [],
    unavailable: 'The catalog does not answer.',
  };
  const reject = anApproval('eve', 4, { decision: 'reject' });
  const dan = ['user:default/dan'];

  it.each<
    [
      string,
      Partial<ApprovalGate>,
      Approval[],
      PipelineSnapshot['people'] | undefined,
      { status: string; until?: string },
    ]
  >([
    ['there are no decisions', {}, [], undefined, { status: 'Waiting' }],
    ['one approves', {}, [anApproval('dan')], undefined, { status: 'Met' }],
    [
      'one rejects',
      {},
      [anApproval('dan'), reject],
      undefined,
      { status: 'Unmet' },
    ],
    ['the count is 0', { count: 0 }, [], undefined, { status: 'Met' }],
    [
      'the approval expires',
      { expiresAfter: 9 * MINUTE },
      [anApproval('dan')],
      undefined,
      { status: 'Met', until: minutesAgo(-4) },
    ],
    [
      'the first of two required approvals expires',
      { expiresAfter: 9 * MINUTE, count: 2 },
      [anApproval('dan'), anApproval('bob', 3)],
      undefined,
      { status: 'Met', until: minutesAgo(-4) },
    ],
    [
      'there is a spare approval',
      { expiresAfter: 9 * MINUTE },
      [anApproval('dan'), anApproval('bob', 3)],
      undefined,
      { status: 'Met', until: minutesAgo(-6) },
    ],
    [
      'the count is 0 and approvals expire',
      { expiresAfter: 9 * MINUTE, count: 0 },
      [anApproval('dan')],
      undefined,
      { status: 'Met' },
    ],
    [
      'the approvers cannot be resolved',
      { from: dan },
      [anApproval('dan')],
      unavailable,
      { status: 'Waiting' },
    ],
    [
      'the approvers cannot be resolved and a user rejects',
      { from: dan },
      [reject],
      unavailable,
      { status: 'Waiting' },
    ],
    [
      'the catalog is unavailable and anyone may approve',
      {},
      [anApproval('dan')],
      unavailable,
      { status: 'Met' },
    ],
    [
      'an approver rejects',
      { from: dan },
      [anApproval('dan', 2, { decision: 'reject' })],
      undefined,
      { status: 'Unmet' },
    ],
  ])(
    'agrees with evaluate if %s',
    (_when, gate, approvals, people, expected) => {
      const subject: ApprovalGate = {
        kind: 'approval',
        name: 'release',
        count: 1,
        from: [],
        preventSelfApproval: true,
        ...gate,
      };
      const question = () =>
        aGateContext({ snapshot: { approvals, ...(people && { people }) } });
      const whole = approvalRule.evaluate(subject, question());
      expect(whole).toMatchObject(expected);
      expect(whole.until).toBe(expected.until);
      expect(approvalRule.probe?.(subject, question())).toMatchObject(expected);
    },
  );

  it('prefers a rejection at the same time, in any order', () => {
    const both = [
      anApproval('dan', 5, { decision: 'reject' }),
      anApproval('dan', 5),
    ];
    for (const approvals of [both, [...both].reverse()]) {
      const gate: ApprovalGate = {
        kind: 'approval',
        name: 'release',
        count: 1,
        from: [],
        preventSelfApproval: true,
      };
      expect(
        approvalRule.evaluate(gate, aGateContext({ snapshot: { approvals } })),
      ).toMatchObject({
        status: 'Unmet',
        message: 'Rejected by dan. Blocked until every rejection is withdrawn.',
      });
    }
  });

  it('sorts simultaneous approvals by name, and describes each count', () => {
    const message = (count: number, names: string[], from: string[] = []) =>
      approvalRule.evaluate(
        {
          kind: 'approval',
          name: 'release',
          count,
          from,
          preventSelfApproval: true,
        },
        aGateContext({
          snapshot: { approvals: names.map(name => anApproval(name)) },
        }),
      ).message;
    for (const names of [
      ['bob', 'dan'],
      ['dan', 'bob'],
    ]) {
      expect(message(2, names)).toBe('Approved by bob and dan.');
      expect(message(3, names)).toBe(
        'Waiting for 1 more approval from any user who may promote.',
      );
    }
    expect(message(1, ['dan'])).toBe('Approved by dan.');
    expect(message(0, [])).toBe('No approval required.');
    const two = ['user:default/dan', 'user:default/bob'];
    expect(message(2, [], two)).toBe(
      'Waiting for 2 approvals from dan or bob.',
    );
    expect(message(3, [], two)).toBe(
      'Waiting for 3 approvals from dan or bob. Cannot be met: too few eligible approvers (2).',
    );
    expect(message(1, [], ['owner', 'user:default/dan'])).toContain(
      ' The entity has no owner.',
    );
    expect(message(1, [], ['owner'])).not.toContain('has no owner');
  });
});

describe('windowStatus', () => {
  const now = NOW.getTime();
  const subject = (windows: Parameters<typeof windowStatus>[0]['allow']) =>
    windowStatus({ allow: windows, deny: [], now });

  it.each([
    ['is open', between(5, -5), { status: 'Met', until: minutesAgo(-5) }],
    [
      'opens later',
      between(-5, -9),
      { status: 'Waiting', until: minutesAgo(-5) },
    ],
    ['never opens again', between(9, 5), { status: 'Unmet' }],
    ['is invalid', unreadable, { status: 'Unmet' }],
  ])('handles a window that %s', (_when, window, status) => {
    expect(subject([window])).toEqual(status);
  });

  it('is Met without windows', () => {
    expect(subject([])).toEqual({ status: 'Met' });
  });
});

describe('isFreezeOver', () => {
  it.each([
    ['is true after its window', between(9, 5), true],
    ['is false during its window', between(9, -5), false],
    ['is false before its window', between(-5, -9), false],
    ['is false for an invalid window', unreadable, false],
  ])('%s', (_when, window, over) => {
    expect(isFreezeOver({ windows: [window] }, NOW)).toBe(over);
  });
});
