import { MINUTE, minutesAgo, NOW } from '@promotions/testkit/snapshots';
import {
  anApproval,
  aGateContext,
} from '../../decision/__testUtils__/gateContext';
import { Approval, ApprovalGate, PeopleDirectory } from '../../../model';
import { approvalRule } from './rule';

const people: PeopleDirectory = {
  owners: ['group:default/team'],
  members: {
    'group:default/team': ['user:default/tom', 'user:default/tia'],
    'group:default/release': ['user:default/bob', 'group:default/leads'],
    'group:default/leads': ['user:default/cyd', 'group:default/release'],
    'group:default/empty': [],
  },
  unknownUsers: ['user:default/ghost'],
};

function evaluate(
  gate: Partial<ApprovalGate>,
  approvals: Approval[],
  options: {
    requestedBy?: string;
    now?: number;
    people?: PeopleDirectory;
  } = {},
) {
  const { people: directory = people, ...rest } = options;
  return approvalRule.evaluate(
    {
      kind: 'approval',
      name: 'release',
      count: 1,
      from: [],
      preventSelfApproval: true,
      ...gate,
    },
    aGateContext({ snapshot: { approvals, people: directory }, ...rest }),
  );
}

const approve = anApproval;
const reject = (name: string, minutes = 5, comment?: string) =>
  anApproval(name, minutes, { decision: 'reject', comment });

describe('an approval gate', () => {
  it('reports unknown refs even if it is met', () => {
    expect(
      evaluate({ from: ['group:default/release', 'group:default/gone'] }, [
        approve('bob'),
      ]).message,
    ).toBe('Approved by bob. Not found in the catalog: group:default/gone.');
  });

  it('waits and reports the number of missing approvals', () => {
    expect(evaluate({ count: 2 }, [])).toMatchObject({
      status: 'Waiting',
      message: 'Waiting for 2 approvals from any user who may promote.',
      who: ['permission:promotions.gate.approve'],
      approval: { count: 2, missing: 2, approvals: [], from: [] },
    });
  });

  it('is met by the required number of distinct users', () => {
    expect(evaluate({ count: 2 }, [approve('bob', 9)])).toMatchObject({
      status: 'Waiting',
      message: 'Waiting for 1 more approval from any user who may promote.',
      approval: { missing: 1 },
    });
    expect(
      evaluate({ count: 2 }, [approve('bob', 9), approve('cyd', 4)]),
    ).toMatchObject({
      status: 'Met',
      message: 'Approved by bob and cyd.',
      since: minutesAgo(4),
      approval: { missing: 0 },
    });
  });

  it("counts only each user's latest decision", () => {
    expect(
      evaluate({ count: 2 }, [approve('bob', 9), approve('bob', 4)]).approval,
    ).toMatchObject({ missing: 1, approvals: [{ at: minutesAgo(4) }] });
    expect(evaluate({}, [reject('bob', 9), approve('bob', 4)]).status).toBe(
      'Met',
    );
    expect(evaluate({}, [approve('bob', 4), reject('bob', 9)]).status).toBe(
      'Met',
    );
    expect(evaluate({}, [approve('bob', 9), reject('bob', 4)]).status).toBe(
      'Unmet',
    );
    expect(
      evaluate({}, [approve('bob', 4), approve('BOB', 3)]).approval,
    ).toEqual(expect.objectContaining({ missing: 0 }));
  });

  it('is unmet after any rejection, regardless of approvals', () => {
    const answer = evaluate({ count: 1 }, [
      approve('bob'),
      reject('dan', 3, 'The database is not ready.'),
      reject('eve', 2),
    ]);
    expect(answer).toMatchObject({
      status: 'Unmet',
      message:
        'Rejected by dan (The database is not ready) and eve. Blocked until every rejection is withdrawn.',
      since: minutesAgo(3),
      approval: { rejections: [{ by: 'user:default/dan' }, {}], missing: 0 },
    });
    expect(answer).not.toHaveProperty('until');
  });

  it.each<[string, Partial<Approval>]>([
    ['gate', { gate: 'other' }],
    ['freight', { freight: 'f2' }],
    ['stage', { stage: 'staging' }],
  ])('ignores decisions for another %s', (_, other) => {
    expect(
      evaluate({}, [approve('bob', 1, other), { ...reject('cyd'), ...other }])
        .approval,
    ).toMatchObject({ approvals: [], rejections: [], ignored: [] });
  });

  describe('with approvers', () => {
    it.each<[string, string[], string, boolean]>([
      ['a user', ['user:default/dan'], 'dan', true],
      ['another user', ['user:default/dan'], 'bob', false],
      ['a member', ['group:default/release'], 'bob', true],
      ['a member of a child group', ['group:default/release'], 'cyd', true],
      [
        'a member of a cyclic parent group',
        ['group:default/leads'],
        'bob',
        true,
      ],
      ['an outsider', ['group:default/release'], 'tom', false],
      ['an owner', ['owner'], 'tia', true],
      ['a non-owner', ['owner'], 'bob', false],
      ['one of several', ['owner', 'group:default/release'], 'cyd', true],
    ])('handles decisions of %s', (_, from, name, counts) => {
      expect(evaluate({ from }, [approve(name)]).status).toBe(
        counts ? 'Met' : 'Waiting',
      );
      expect(evaluate({ from }, [reject(name)]).status).toBe(
        counts ? 'Unmet' : 'Waiting',
      );
    });

    it('reports ignored decisions', () => {
      expect(
        evaluate({ from: ['group:default/release'] }, [approve('tom')]),
      ).toMatchObject({
        message:
          'Waiting for 1 approval from release. An earlier approval is ignored. Its author is no longer an approver.',
        approval: {
          approvals: [],
          ignored: [
            {
              by: 'user:default/tom',
              why: 'Its author is no longer an approver.',
            },
          ],
        },
      });
    });

    it('lists the approvers, with `owner` resolved', () => {
      expect(
        evaluate({ from: ['owner', 'group:default/release'] }, []),
      ).toMatchObject({
        message: 'Waiting for 1 approval from the owner (team) or release.',
        who: ['group:default/team', 'group:default/release'],
      });
    });

    it.each<[string, string[], string]>([
      [
        'a group that does not exist',
        ['group:default/gone'],
        'No eligible approvers in gone. Not found in the catalog: group:default/gone.',
      ],
      [
        'an empty group',
        ['group:default/empty'],
        'No eligible approvers in empty.',
      ],
      [
        'a user who does not exist',
        ['user:default/ghost'],
        'No eligible approvers in ghost. Not found in the catalog: user:default/ghost.',
      ],
    ])('is unmet with a reason for %s', (_, from, message) => {
      expect(evaluate({ from }, [approve('ghost')])).toMatchObject({
        status: 'Unmet',
        message: expect.stringContaining(message),
        approval: { approvals: [] },
      });
    });

    it('is unmet if it lists `owner` and the entity has none', () => {
      expect(
        evaluate({ from: ['owner'] }, [approve('tom')], {
          people: { ...people, owners: [] },
        }),
      ).toMatchObject({
        status: 'Unmet',
        message: expect.stringContaining(
          "No eligible approvers in the entity's owner.",
        ),
      });
    });

    it('waits for existing approvers and reports unknown ones', () => {
      expect(
        evaluate({ from: ['group:default/gone', 'user:default/dan'] }, []),
      ).toMatchObject({
        status: 'Waiting',
        message: expect.stringContaining(
          'Not found in the catalog: group:default/gone.',
        ),
        approval: { unknown: ['group:default/gone'] },
      });
    });

    it('reports too few eligible approvers', () => {
      expect(
        evaluate({ count: 3, from: ['group:default/team'] }, [approve('tom')]),
      ).toMatchObject({
        status: 'Waiting',
        message:
          'Waiting for 2 more approvals from team. Cannot be met: too few eligible approvers (2).',
      });
    });
  });

  describe('while the catalog is unavailable', () => {
    const away: PeopleDirectory = {
      owners: ['group:default/team'],
      members: {},
      unknownUsers: [],
      unavailable: 'The catalog does not answer.',
    };
    const from = ['owner', 'user:default/dan'];

    it('waits with a reason and ignores all decisions', () => {
      const answer = evaluate({ from }, [approve('dan'), reject('tom')], {
        people: away,
      });
      expect(answer).toMatchObject({
        status: 'Waiting',
        message: 'Cannot resolve the approvers. The catalog does not answer.',
        who: ['group:default/team', 'user:default/dan'],
        approval: {
          count: 1,
          missing: 1,
          from,
          approvals: [],
          rejections: [],
          ignored: [
            {
              by: 'user:default/dan',
              why: 'The approvers are unknown.',
            },
            { by: 'user:default/tom' },
          ],
          unknown: [],
        },
      });
      expect(answer).not.toHaveProperty('until');
    });

    it('is unaffected if it lists no approvers', () => {
      expect(evaluate({}, [approve('dan')], { people: away }).status).toBe(
        'Met',
      );
      expect(evaluate({}, [reject('dan')], { people: away }).status).toBe(
        'Unmet',
      );
    });
  });

  describe('with preventSelfApproval', () => {
    const requestedBy = 'user:default/ada';

    it("ignores the requester's approval", () => {
      expect(evaluate({}, [approve('ada')], { requestedBy })).toMatchObject({
        status: 'Waiting',
        approval: {
          missing: 1,
          ignored: [
            {
              why: 'It counts once another user requests the promotion.',
            },
          ],
        },
      });
      expect(
        evaluate({}, [approve('ada')], { requestedBy: 'User:default/Ada' })
          .status,
      ).toBe('Waiting');
    });

    it("counts the requester's rejection", () => {
      expect(evaluate({}, [reject('ada')], { requestedBy }).status).toBe(
        'Unmet',
      );
    });

    it('counts other users, and anyone if there is no requester', () => {
      expect(evaluate({}, [approve('bob')], { requestedBy }).status).toBe(
        'Met',
      );
      expect(evaluate({}, [approve('ada')]).status).toBe('Met');
    });

    it('counts the requester if disabled', () => {
      expect(
        evaluate({ preventSelfApproval: false }, [approve('ada')], {
          requestedBy,
        }).status,
      ).toBe('Met');
    });
  });

  describe('with expiresAfter', () => {
    const gate = { count: 2, expiresAfter: 60 * MINUTE };
    const approvals = [approve('bob', 50), approve('cyd', 20), approve('dan')];
    const after = (minutes: number) => NOW.getTime() + minutes * MINUTE;

    it('is met until too few approvals remain', () => {
      expect(evaluate(gate, approvals)).toMatchObject({
        status: 'Met',
        until: minutesAgo(-40),
      });
      expect(evaluate(gate, approvals, { now: after(40) - 1 }).status).toBe(
        'Met',
      );
      const later = evaluate(gate, approvals, { now: after(40) });
      expect(later).toMatchObject({
        status: 'Waiting',
        approval: {
          missing: 1,
          ignored: [
            { why: 'It has expired: approvals are valid for 1h.' },
            { by: 'user:default/cyd' },
          ],
        },
      });
      expect(later).not.toHaveProperty('until');
    });

    it('ignores an approval exactly at its expiry', () => {
      const once = { ...gate, count: 1 };
      expect(evaluate(once, [approve('bob', 60)]).status).toBe('Waiting');
      expect(evaluate(once, [approve('bob', 59)]).status).toBe('Met');
    });

    it('never expires a rejection', () => {
      expect(evaluate(gate, [reject('bob', 6000)]).status).toBe('Unmet');
    });
  });
});
