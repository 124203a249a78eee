import {
  aPromotion,
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
} from '@promotions/testkit/snapshots';
import {
  Approval,
  ApprovalStep,
  PipelineSnapshot,
  StageTask,
} from '../../model';
import {
  APPROVAL_STEP,
  evaluateStepApproval,
  StepApprovalSpec,
  decideStepApproval,
  findStepApproval,
  stepApprovals,
} from './stepApprovals';

const task: StageTask = {
  id: 't1',
  runId: 'r1',
  stage: 'prod',
  freight: 'f1',
  phase: 'verification',
  name: 'smoke',
  position: 0,
  round: 1,
  blocking: true,
  state: 'Progressing',
  uses: ['wait-for-approval'],
  createdAt: minutesAgo(10),
};

const gate: StepApprovalSpec['gate'] = {
  count: 1,
  from: ['user:default/dan', 'user:default/eve', 'user:default/ada'],
  preventSelfApproval: true,
};

const asking = (
  asked: unknown = { gate, message: 'May it go on?' },
  work: ApprovalStep['work'] = { kind: 'promotion', id: 'promotion-prod-f1' },
): ApprovalStep => ({
  work,
  step: 'ask',
  since: minutesAgo(5),
  output: { asked },
});

const ofTask = { kind: 'task', id: 't1' } as const;

const approvalBy = (
  by: string,
  minutes: number,
  overrides: Partial<Approval> = {},
): Approval => ({
  stage: 'prod',
  freight: 'f1',
  gate: 'step:ask',
  by: `user:default/${by}`,
  decision: 'approve',
  at: minutesAgo(minutes),
  ...overrides,
});

const snapshotOf = (
  steps: ApprovalStep[],
  approvals: Approval[] = [],
): PipelineSnapshot =>
  aSnapshot([aStage('prod')], {
    asking: steps,
    promotions: [
      aPromotion('dev', 'f1', 'Running'),
      aPromotion('prod', 'f1', 'Running'),
    ],
    tasks: [{ ...task, id: 't0', name: 'other' }, task],
    approvals,
  });

describe('stepApprovals', () => {
  it('uses the documented step kind', () => {
    expect(APPROVAL_STEP).toBe('wait-for-approval');
  });

  it('identifies a promotion step by its ID', () => {
    expect(stepApprovals(snapshotOf([asking()]))).toEqual([
      {
        work: { kind: 'promotion', id: 'promotion-prod-f1' },
        step: 'ask',
        since: minutesAgo(5),
        stage: 'prod',
        freight: 'f1',
        gate: { ...gate, kind: 'approval', name: 'step:ask' },
        message: 'May it go on?',
        requestedBy: undefined,
      },
    ]);
  });

  it('identifies a task step by its task', () => {
    expect(stepApprovals(snapshotOf([asking({ gate }, ofTask)]))).toEqual([
      expect.objectContaining({
        work: ofTask,
        stage: 'prod',
        freight: 'f1',
        gate: {
          ...gate,
          kind: 'approval',
          name: 'task:verification/smoke/ask',
        },
      }),
    ]);
  });

  it.each([
    ['no step is waiting', []],
    ['the step has no output yet', [{ ...asking(), output: undefined }]],
    ['the output has no gate', [asking({})]],
    ['the gate has no `from`', [asking({ gate: { count: 1 } })]],
    [
      'the promotion is missing',
      [asking({ gate }, { kind: 'promotion', id: 'x' })],
    ],
    ['the task is missing', [asking({ gate }, { kind: 'task', id: 'x' })]],
  ])('returns nothing if %s', (_why, steps) => {
    expect(stepApprovals(snapshotOf(steps))).toEqual([]);
  });

  it('finds an approval by stage, freight and ID', () => {
    const snapshot = snapshotOf([asking({ gate }, ofTask), asking()]);
    const at = { stage: 'prod', freight: 'f1', gate: 'step:ask' };
    expect(findStepApproval(snapshot, at)?.message).toBe('May it go on?');
    for (const other of [
      { stage: 'dev' },
      { freight: 'f2' },
      { gate: 'step:b' },
    ]) {
      expect(findStepApproval(snapshot, { ...at, ...other })).toBeUndefined();
    }
  });
});

describe('a step approval', () => {
  const evaluate = (approvals: Approval[], asked?: unknown) => {
    const snapshot = snapshotOf([asking(asked)], approvals);
    return evaluateStepApproval(snapshot, stepApprovals(snapshot)[0], NOW);
  };

  it("waits for the approvers and includes the step's message", () => {
    expect(evaluate([])).toMatchObject({
      id: 'step:ask',
      kind: 'approval',
      status: 'Waiting',
      details: { step: 'ask', message: 'May it go on?' },
      approval: { missing: 1 },
    });
    expect(evaluate([], { gate })).not.toHaveProperty('details');
  });

  it.each<[string, Approval, string]>([
    ['counts', approvalBy('dan', 4), 'Met'],
    [
      'counts an approval given when the step started',
      approvalBy('dan', 5),
      'Met',
    ],
    [
      'ignores an approval from before the step started',
      approvalBy('dan', 6),
      'Waiting',
    ],
    [
      'ignores an approval of another gate',
      approvalBy('dan', 4, { gate: 'release' }),
      'Waiting',
    ],
    ['ignores users who are not approvers', approvalBy('zoe', 4), 'Waiting'],
  ])('%s', (_what, approval, status) => {
    expect(evaluate([approval]).status).toBe(status);
  });

  it("ignores the requester's approval", () => {
    const asked = { gate, requestedBy: 'user:default/ada' };
    expect(evaluate([approvalBy('ada', 4)], asked).status).toBe('Waiting');
    expect(evaluate([approvalBy('ada', 4)], { gate }).status).toBe('Met');
  });

  it('reports who rejected it and why', () => {
    expect(
      evaluate([
        approvalBy('dan', 4, { decision: 'reject', comment: 'Not today.' }),
        approvalBy('eve', 3, { decision: 'reject' }),
      ]),
    ).toMatchObject({
      status: 'Unmet',
      message: 'Rejected by dan (Not today) and eve.',
    });
    expect(evaluate([approvalBy('dan', 4)]).message).toBe('Approved by dan.');
  });

  it('can be wrapped in a decision', () => {
    const expiring = { gate: { ...gate, expiresAfter: 600_000 } };
    const snapshot = snapshotOf([asking(expiring)], [approvalBy('dan', 4)]);
    const [asked] = stepApprovals(snapshot);
    expect(decideStepApproval(snapshot, asked, NOW)).toEqual({
      stage: 'prod',
      freight: 'f1',
      at: NOW.toISOString(),
      plan: expect.any(String),
      verdict: 'Eligible',
      requirements: [evaluateStepApproval(snapshot, asked, NOW)],
      nextChangeAt: minutesAgo(-6),
      eligibleAt: null,
    });
    expect(
      decideStepApproval({ ...snapshot, approvals: [] }, asked, NOW),
    ).toMatchObject({ verdict: 'Waiting', nextChangeAt: null });
  });
});
