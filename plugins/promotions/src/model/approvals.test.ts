import {
  ago,
  BOB,
  JANE,
  makeApproval,
  makeApprovalGate,
  makeApprovalRequirement,
  makeDecision,
  makePromotion,
  makeRequirement,
  makeStage,
  RELEASE,
} from '../__testUtils__/build';
import {
  approvalActions,
  GateApproval,
  approversOf,
  missingApprovals,
  requesterOf,
} from './approvals';

const jane = { ref: JANE, belongsTo: new Set([JANE, RELEASE]) };

function gateApproval(
  progress: Parameters<typeof makeApprovalRequirement>[0] = {},
  gate: Partial<GateApproval['gate']> = {},
): GateApproval {
  const { gate: plain } = makeApprovalGate();
  return {
    gate: { ...(plain as GateApproval['gate']), ...gate },
    requirement: makeApprovalRequirement(progress),
    early: [],
  };
}

function actions(
  item: GateApproval,
  changes: Partial<Parameters<typeof approvalActions>[0]> = {},
) {
  return approvalActions({
    gateApproval: item,
    me: jane,
    owners: [],
    permissions: { approve: true, promote: true },
    requestedBy: undefined,
    now: new Date(),
    ...changes,
  });
}

describe('approvalActions', () => {
  it('lets approvers approve or reject', () => {
    expect(actions(gateApproval())).toEqual({
      approve: true,
      reject: true,
      mine: undefined,
    });
  });

  it('allows nothing without the permission', () => {
    expect(
      actions(gateApproval(), {
        permissions: { approve: false, promote: true },
      }),
    ).toEqual({
      approve: false,
      reject: false,
      why: 'forbidden',
    });
  });

  it('allows nothing for users who are not approvers', () => {
    expect(
      actions(gateApproval(), {
        me: { ref: JANE, belongsTo: new Set([JANE]) },
      }),
    ).toMatchObject({ approve: false, reject: false, why: 'notAsked' });
  });

  it('allows any permitted user when the gate lists no approvers', () => {
    const item = gateApproval({}, { from: [] });
    item.requirement.who = ['permission:promotions.gate.approve'];
    expect(
      actions(item, { me: { ref: JANE, belongsTo: new Set([JANE]) } }).approve,
    ).toBe(true);
  });

  it('resolves the entity owner before the gate is evaluated', () => {
    const item = {
      ...gateApproval({}, { from: ['owner'] }),
      requirement: makeRequirement('release', { status: 'NotEvaluated' }),
    };
    expect(approversOf(item, [RELEASE])).toEqual([RELEASE]);
    expect(actions(item, { owners: [RELEASE] }).approve).toBe(true);
    expect(actions(item, { owners: ['group:default/web'] }).approve).toBe(
      false,
    );
  });

  it('prevents self-approval', () => {
    expect(
      actions(gateApproval(), { requestedBy: 'User:default/Jane' }),
    ).toEqual({
      approve: false,
      reject: true,
      mine: undefined,
      why: 'ownRequest',
    });
    expect(
      actions(gateApproval({}, { preventSelfApproval: false }), {
        requestedBy: JANE,
      }),
    ).toMatchObject({ approve: true });
    expect(actions(gateApproval(), { requestedBy: BOB }).approve).toBe(true);
  });

  it('lets users change or withdraw their decision', () => {
    const mine = makeApproval(JANE);
    expect(actions(gateApproval({ approvals: [mine] }))).toEqual({
      approve: false,
      reject: true,
      mine,
    });
    const rejection = makeApproval(JANE, { decision: 'reject' });
    expect(actions(gateApproval({ rejections: [rejection] }))).toEqual({
      approve: true,
      reject: false,
      mine: rejection,
    });
  });

  it('allows approving again after expiry', () => {
    const mine = makeApproval(JANE, { at: ago(61) });
    const item = gateApproval(
      { approvals: [], ignored: [{ ...mine, why: 'It has expired.' }] },
      { expiresAfter: 60 * 60_000 },
    );
    expect(actions(item).approve).toBe(true);
    expect(actions(item, { now: new Date(ago(2)) }).approve).toBe(false);
  });
});

describe('stage approvals', () => {
  it('are counted as missing across open gates', () => {
    expect(
      missingApprovals(
        makeDecision('prod', 'calm-fox', [
          makeApprovalRequirement({ missing: 1 }),
          makeApprovalRequirement({ missing: 2 }, { id: 'other' }),
          makeApprovalRequirement({ missing: 4 }, { status: 'Overridden' }),
        ]),
      ),
    ).toBe(3);
  });

  it('identify the requester of the promotion', () => {
    const waiting = makePromotion('prod', 'calm-fox', { requestedBy: BOB });
    const stage = makeStage('prod', undefined, { queue: [waiting] });
    expect(requesterOf(stage, 'id-of-calm-fox')).toBe(BOB);
    expect(requesterOf(stage, 'id-of-other')).toBeUndefined();
  });
});
