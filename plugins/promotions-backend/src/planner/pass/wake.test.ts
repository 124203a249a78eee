import {
  aPromotion,
  aSnapshot,
  aStage,
  HOUR,
  MINUTE,
  minutesAgo,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  Approval,
  ApprovalGate,
  Gate,
} from '@promotions/backstage-plugin-promotions-common';
import { gated, later, line, pass, runs } from './__testUtils__/line';
import {
  after,
  aTask,
  prodWith,
  stageWithTasks,
  withTask,
} from './__testUtils__/tasks';

const TEAM = 'group:default/team';
const RITA = 'user:default/rita';
const ADA = 'user:default/ada';

const rest: Gate = { kind: 'wait', name: 'rest', duration: 3 * HOUR };

const release: ApprovalGate = {
  kind: 'approval',
  name: 'release',
  count: 1,
  from: [TEAM],
  preventSelfApproval: true,
};

describe('a pipeline wakes', () => {
  it('not while a promotion only waits for the running one', () => {
    const { wakeAt } = pass(
      line({
        freight: [someFreight('f1'), someFreight('f2')],
        promotions: [
          aPromotion('dev', 'f1', 'Running'),
          aPromotion('dev', 'f2', 'Pending'),
        ],
      }),
    );
    expect(wakeAt).toBeNull();
  });

  it('when freight can pass a control-flow stage', () => {
    const snapshot = aSnapshot([aStage('gate', { gates: [rest] })], {
      freight: [someFreight('f1', { createdAt: minutesAgo(60) })],
    });
    expect(pass(snapshot).wakeAt).toBe(later(2 * HOUR).toISOString());
  });
});

describe('a pipeline with an expiring condition', () => {
  const healthy = {
    stage: 'dev',
    type: 'Healthy',
    status: 'True',
    source: 'probe:http',
    observedAt: minutesAgo(1),
    lastTransitionAt: minutesAgo(1),
    expiresAt: later(9 * MINUTE).toISOString(),
  };
  const waiting = (gate: Gate, conditions = [healthy]) =>
    pass({
      ...aSnapshot([aStage('gate', { gates: [gate] })], {
        freight: [someFreight('f1', { createdAt: minutesAgo(60) })],
      }),
      conditions,
    });

  it('reports the wake time to use if the expiry is extended', () => {
    expect(pass({ ...aSnapshot([]), conditions: [healthy] })).toMatchObject({
      wakeAt: healthy.expiresAt,
      restsUntil: null,
    });
    expect(waiting(rest)).toMatchObject({
      wakeAt: healthy.expiresAt,
      restsUntil: later(2 * HOUR).toISOString(),
    });
    expect(waiting(rest, [])).not.toHaveProperty('restsUntil');
  });

  it('polls every minute if an expression reads observedAt', () => {
    const withExpression = (expression: string) =>
      waiting({ kind: 'expression', name: 'fresh', expression });
    const { wakeAt } = withExpression(
      "conditions.dev.Healthy.observedAt > '2999-01-01T00:00:00Z'",
    );
    expect(wakeAt).toBe(later(MINUTE).toISOString());
    expect(
      withExpression("conditions.dev.Healthy.status == 'False'").wakeAt,
    ).toBe(healthy.expiresAt);
  });
});

describe('a pipeline with a verification wakes', () => {
  const verifying = (timeout?: number, ...names: string[]) => ({
    verification: { timeout, tasks: names.map(name => aTask(name)) },
  });
  const end = later(20 * MINUTE).toISOString();

  it("at that stage's timeout", () => {
    const snapshot = aSnapshot(
      [
        stageWithTasks('qa', verifying(10 * MINUTE, 'smoke')),
        stageWithTasks('prod', verifying(20 * MINUTE, 'smoke')),
      ],
      { freight: [someFreight('f1')], current: [runs('prod', 'f1')] },
    );
    expect(pass(snapshot).wakeAt).toBe(end);
  });

  it('even if some tasks have finished', () => {
    const begun = pass(prodWith(verifying(20 * MINUTE, 'smoke', 'load')));
    const half = pass(withTask(begun.snapshot, 'smoke', 'Succeeded'));
    expect(half.wakeAt).toBe(end);
  });

  it('not after the verification has passed', () => {
    const snapshot = prodWith({
      ...verifying(20 * MINUTE, 'smoke'),
      promotionTasks: [aTask('tag')],
    });
    const verified = after(pass(snapshot).snapshot, 'smoke', 'Succeeded');
    expect(pass(verified).wakeAt).toBeNull();
  });

  it('not without a timeout', () => {
    expect(pass(prodWith(verifying(undefined, 'smoke'))).wakeAt).toBeNull();
  });
});

describe('a pipeline that waits for approval wakes', () => {
  const unavailable = 'The catalog does not answer.';

  const wakeAtFor = (gate: Gate, people: object, approvals: Approval[] = []) =>
    pass({
      ...gated([gate], {
        freight: [someFreight('f1')],
        promotions: [aPromotion('prod', 'f1', 'Pending', { requestedBy: ADA })],
      }),
      approvals,
      people: { owners: [], members: {}, unknownUsers: [], ...people },
    }).wakeAt;

  const decisionBy = (
    by: string,
    decision: Approval['decision'] = 'approve',
  ) => ({
    stage: 'prod',
    freight: 'f1',
    gate: 'release',
    by,
    decision,
    at: minutesAgo(1),
  });

  it('soon if the approvers cannot be resolved, but not for other gates', () => {
    const soon = later(30_000).toISOString();
    expect(wakeAtFor(release, { unavailable })).toBe(soon);
    expect(wakeAtFor(rest, { unavailable })).toBe(
      later(2 * HOUR).toISOString(),
    );
  });

  it.each([
    ['nobody has decided', []],
    ['a non-approver has approved', [decisionBy(RITA)]],
  ])('within five minutes, because groups change, if %s', (_, approvals) => {
    const wakeAt = wakeAtFor(
      release,
      { members: { [TEAM]: [ADA] } },
      approvals,
    );
    expect(Date.parse(wakeAt!)).toBeLessThan(later(5 * MINUTE).getTime());
  });
});
