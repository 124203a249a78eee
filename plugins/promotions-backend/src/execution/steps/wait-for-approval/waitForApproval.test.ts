import { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  RITA,
  startStage,
  TestEngine,
  UMA,
  until,
} from '@promotions/testkit/engine';
import { waitForApprovalRunner } from './waitForApproval';

let setup: TestEngine | undefined;
afterEach(async () => {
  await setup?.stop();
  setup = undefined;
});

const approvalStep = (config: Record<string, unknown> = {}) => ({
  uses: 'wait-for-approval',
  id: 'ask',
  with: config,
});

describeAnyDatabase('wait-for-approval', databases => {
  async function setUp(stage: Omit<StageDocument, 'name'>) {
    setup = await startStage(databases, {
      stage,
      people: {
        owners: ['group:default/team'],
        members: { 'group:default/team': [RITA.ref, ADA.ref] },
      },
    });
    return setup;
  }

  const promoting = (config?: Record<string, unknown>) =>
    setUp({
      promotion: {
        steps: [
          approvalStep(config),
          {
            uses: 'compose-output',
            id: 'after',
            with: { by: '${{ outputs.ask.approvedBy }}' },
          },
        ],
      },
    });

  const submit = (
    { engine, id }: TestEngine,
    freight: string,
    actor = RITA,
    decision: 'approve' | 'reject' = 'approve',
    gate = 'step:ask',
  ) =>
    engine.approve(
      id,
      { stage: 'dev', freight, gate, decision, comment: 'Looked at it.' },
      actor,
    );

  /** Returns the inbox once the wait has been recorded. */
  const inbox = (
    { engine, id, store }: TestEngine,
    actor = RITA,
    gate = 'step:ask',
  ) =>
    until(async () => {
      const { items } = await store.listWaits({ kind: 'approval', limit: 9 });
      return (
        items.some(wait => wait.gate === gate) &&
        engine.inboxOf(id, ['dev'], actor)
      );
    });

  it('pauses the promotion until it is approved', async () => {
    const testEngine = await promoting({
      from: ['owner'],
      message: 'Is the database backed up?',
    });
    const promotion = await testEngine.promote('1.0.0');
    const [item] = await inbox(testEngine);
    expect(item).toMatchObject({
      stage: 'dev',
      freight: { id: promotion.freight[0] },
      promotion: { id: promotion.id, phase: 'Running' },
      gates: ['step:ask'],
      decision: {
        verdict: 'Waiting',
        requirements: [
          {
            id: 'step:ask',
            kind: 'approval',
            status: 'Waiting',
            details: { message: 'Is the database backed up?' },
            approval: { missing: 1, from: ['owner'] },
          },
        ],
      },
    });
    expect(await testEngine.details(promotion)).toMatchObject({
      phase: 'Running',
      steps: expect.arrayContaining([
        expect.objectContaining({ id: 'ask', waitingFor: 'person' }),
      ]),
      asks: [{ requirements: [{ id: 'step:ask' }] }],
    });
    const decision = await submit(testEngine, promotion.freight[0]);
    expect(decision).toMatchObject({ verdict: 'Eligible' });
    const ended = await testEngine.waitForEnd(promotion);
    expect(ended).toMatchObject({
      phase: 'Succeeded',
      steps: [
        { state: 'Succeeded', message: 'Approved by rita.' },
        { output: { by: [RITA.ref] } },
      ],
    });
    expect(ended).not.toHaveProperty('asks');
    expect(
      await testEngine.engine.inboxOf(testEngine.id, ['dev'], RITA),
    ).toEqual([]);
    expect(await testEngine.timelineEntries('gate.approved')).toMatchObject([
      {
        actor: RITA.ref,
        message: expect.stringMatching(/at the step ask\. Looked at it\.$/),
      },
    ]);
  });

  it('appears on the board while it waits', async () => {
    const testEngine = await promoting();
    const promotion = await testEngine.promote('1.0.0');
    await inbox(testEngine);
    const { stages } = await testEngine.engine.board(
      testEngine.id,
      { freightLimit: 1 },
      {
        stage: () => ({}) as never,
        createFreight: true,
        reject: true,
        refresh: true,
      },
      RITA,
    );
    expect(stages[0]).toMatchObject({
      promotion: { id: promotion.id },
      asks: [{ requirements: [{ id: 'step:ask', status: 'Waiting' }] }],
    });
  });

  it('rejects the requester and users who are not approvers', async () => {
    const testEngine = await promoting({ from: ['owner'] });
    const promotion = await testEngine.promote('1.0.0');
    expect(await inbox(testEngine, ADA)).toEqual([]);
    expect(await inbox(testEngine, UMA)).toEqual([]);
    await expect(submit(testEngine, promotion.freight[0], ADA)).rejects.toThrow(
      /the approval step does not allow self-approval/,
    );
    await expect(submit(testEngine, promotion.freight[0], UMA)).rejects.toThrow(
      'You are not an approver for the approval step of dev. Approvers: group:default/team.',
    );
    await expect(
      submit(testEngine, promotion.freight[0], { ...RITA, kind: 'service' }),
    ).rejects.toThrow(/Only users can approve/);
    expect(await testEngine.details(promotion)).toMatchObject({
      phase: 'Running',
    });
  });

  it('fails terminally on a rejection', async () => {
    const testEngine = await promoting({ count: 2 });
    const promotion = await testEngine.promote('1.0.0');
    await inbox(testEngine);
    await submit(testEngine, promotion.freight[0], UMA);
    await submit(testEngine, promotion.freight[0], RITA, 'reject');
    expect(await testEngine.waitForEnd(promotion)).toMatchObject({
      phase: 'Failed',
      steps: [
        {
          state: 'Failed',
          message: 'Rejected by rita (Looked at it).',
        },
        { state: 'Skipped' },
      ],
    });
  });

  it('does not count a withdrawn approval', async () => {
    const testEngine = await promoting({ count: 2 });
    const promotion = await testEngine.promote('1.0.0');
    const [freight] = promotion.freight;
    await inbox(testEngine);
    await submit(testEngine, freight, RITA);
    await testEngine.waitForMessage(promotion, /Waiting for 1 more approval/);
    const decision = await testEngine.engine.withdrawApproval(
      testEngine.id,
      { stage: 'dev', freight, gate: 'step:ask' },
      RITA,
    );
    expect(decision.requirements).toMatchObject([{ approval: { missing: 2 } }]);
    await submit(testEngine, freight, UMA);
    await testEngine.waitForMessage(promotion, /^Waiting for 1 more/);
    await submit(testEngine, freight, RITA);
    expect(await testEngine.waitForEnd(promotion)).toMatchObject({
      phase: 'Succeeded',
    });
  });

  it('ignores approvals of earlier promotions of the same freight', async () => {
    const testEngine = await promoting();
    const first = await testEngine.promote('1.0.0');
    await inbox(testEngine);
    await submit(testEngine, first.freight[0]);
    await testEngine.waitForEnd(first);
    const other = await testEngine.promote('2.0.0');
    await inbox(testEngine);
    await submit(testEngine, other.freight[0]);
    await testEngine.waitForEnd(other);

    const again = await testEngine.promote('1.0.0');
    expect(again.id).not.toBe(first.id);
    await testEngine.waitForMessage(again, /Waiting for 1 approval/);
    expect(await testEngine.details(again)).toMatchObject({
      phase: 'Running',
      asks: [{ requirements: [{ approval: { approvals: [] } }] }],
    });
    await submit(testEngine, again.freight[0]);
    expect(await testEngine.waitForEnd(again)).toMatchObject({
      phase: 'Succeeded',
    });
  });

  it('uses a separate gate ID for a task', async () => {
    const testEngine = await setUp({
      verification: { tasks: [approvalStep({ from: ['owner'] })] },
      promotion: { steps: [{ uses: 'compose-output' }] },
    });
    const promotion = await testEngine.promote('1.0.0');
    const ended = await testEngine.waitForEnd(promotion);
    const gate = await until(async () => {
      const { items } = await testEngine.store.listWaits({
        kind: 'approval',
        limit: 9,
      });
      return items[0]?.gate;
    });
    expect(gate).toMatch(/^task:verification\/ask\//);
    expect(await inbox(testEngine, RITA, gate)).toMatchObject([
      { promotion: { id: promotion.id }, gates: [gate] },
    ]);
    await expect(
      submit(testEngine, ended.freight[0], ADA, 'approve', gate),
    ).rejects.toThrow(/does not allow self-approval/);
    await submit(testEngine, ended.freight[0], RITA, 'approve', gate);
    await until(async () => {
      const { run } = await testEngine.details(promotion);
      return run?.verification === 'Succeeded';
    });
  });

  it('cancels the request when the promotion is aborted', async () => {
    const testEngine = await promoting();
    const promotion = await testEngine.promote('1.0.0');
    await inbox(testEngine);
    await testEngine.engine.abortPromotion(promotion.id, ADA);
    expect(await testEngine.waitForEnd(promotion)).toMatchObject({
      phase: 'Aborted',
    });
    const { items } = await testEngine.store.listWaits({
      kind: 'approval',
      limit: 9,
    });
    expect(items).toEqual([]);
    await expect(submit(testEngine, promotion.freight[0])).rejects.toThrow(
      /unknown requirement or freeze step:ask/,
    );
  });
});

describe('wait-for-approval', () => {
  const { schema } = waitForApprovalRunner({ access: {} as never });

  it.each<[object, RegExp]>([
    [{ count: 0 }, /count/],
    [{ from: [] }, /from/],
    [{ from: ['release'] }, /must specify whether it is a user or a group/],
    [{ from: ['component:default/x'] }, /is not a user or group/],
    [{ expiresAfter: 'soon' }, /expiresAfter/],
    [{ expiresafter: '1h' }, /expiresafter/],
  ])('rejects %j', (given, problem) => {
    const { error } = schema.config.safeParse(given);
    expect(JSON.stringify(error?.issues)).toMatch(problem);
  });
});
