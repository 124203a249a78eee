import { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import { describeEachDatabase } from '@promotions/testkit/databases';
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

const asking = (config: Record<string, unknown> = {}) => ({
  uses: 'wait-for-approval',
  id: 'ask',
  with: config,
});

describeEachDatabase('wait-for-approval', databases => {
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
          asking(config),
          {
            uses: 'compose-output',
            id: 'after',
            with: { by: '${{ outputs.ask.approvedBy }}' },
          },
        ],
      },
    });

  const say = (
    { engine, id }: TestEngine,
    freight: string,
    who = RITA,
    decision: 'approve' | 'reject' = 'approve',
    gate = 'step:ask',
  ) =>
    engine.approve(
      id,
      { stage: 'dev', freight, gate, decision, comment: 'Looked at it.' },
      who,
    );

  /** Returns the inbox once the wait has been recorded. */
  const inbox = (
    { engine, id, store }: TestEngine,
    who = RITA,
    gate = 'step:ask',
  ) =>
    until(async () => {
      const { items } = await store.listWaits({ kind: 'approval', limit: 9 });
      return (
        items.some(wait => wait.gate === gate) &&
        engine.inboxOf(id, ['dev'], who)
      );
    });

  it('pauses the promotion until it is approved', async () => {
    const here = await promoting({
      from: ['owner'],
      message: 'Is the database backed up?',
    });
    const promotion = await here.promote('1.0.0');
    const [item] = await inbox(here);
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
    expect(await here.details(promotion)).toMatchObject({
      phase: 'Running',
      asks: [{ requirements: [{ id: 'step:ask' }] }],
    });
    const decision = await say(here, promotion.freight[0]);
    expect(decision).toMatchObject({ verdict: 'Eligible' });
    const ended = await here.waitForEnd(promotion);
    expect(ended).toMatchObject({
      phase: 'Succeeded',
      steps: [
        { state: 'Succeeded', message: 'Approved by rita.' },
        { output: { by: [RITA.ref] } },
      ],
    });
    expect(ended).not.toHaveProperty('asks');
    expect(await here.engine.inboxOf(here.id, ['dev'], RITA)).toEqual([]);
    expect(await here.timelineEntries('gate.approved')).toMatchObject([
      {
        actor: RITA.ref,
        message: expect.stringMatching(/at the step ask\. Looked at it\.$/),
      },
    ]);
  });

  it('appears on the board while it waits', async () => {
    const here = await promoting();
    const promotion = await here.promote('1.0.0');
    await inbox(here);
    const { stages } = await here.engine.board(
      here.id,
      { freightLimit: 1 },
      {
        stage: () => ({} as never),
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
    const here = await promoting({ from: ['owner'] });
    const promotion = await here.promote('1.0.0');
    expect(await inbox(here, ADA)).toEqual([]);
    expect(await inbox(here, UMA)).toEqual([]);
    await expect(say(here, promotion.freight[0], ADA)).rejects.toThrow(
      /the step ask does not allow self-approval/,
    );
    await expect(say(here, promotion.freight[0], UMA)).rejects.toThrow(
      'You are not an approver for the step ask of dev. Approvers: group:default/team.',
    );
    await expect(
      say(here, promotion.freight[0], { ...RITA, kind: 'service' }),
    ).rejects.toThrow(/Only users can approve/);
    expect(await here.details(promotion)).toMatchObject({ phase: 'Running' });
  });

  it('fails terminally on a rejection', async () => {
    const here = await promoting({ count: 2 });
    const promotion = await here.promote('1.0.0');
    await inbox(here);
    await say(here, promotion.freight[0], UMA);
    await say(here, promotion.freight[0], RITA, 'reject');
    expect(await here.waitForEnd(promotion)).toMatchObject({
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
    const here = await promoting({ count: 2 });
    const promotion = await here.promote('1.0.0');
    const [freight] = promotion.freight;
    await inbox(here);
    await say(here, freight, RITA);
    await here.waitForMessage(promotion, /Approved by rita/);
    const decision = await here.engine.withdrawApproval(
      here.id,
      { stage: 'dev', freight, gate: 'step:ask' },
      RITA,
    );
    expect(decision.requirements).toMatchObject([{ approval: { missing: 2 } }]);
    await say(here, freight, UMA);
    await here.waitForMessage(promotion, /^Approved by uma/);
    await say(here, freight, RITA);
    expect(await here.waitForEnd(promotion)).toMatchObject({
      phase: 'Succeeded',
    });
  });

  it('ignores approvals of earlier promotions of the same freight', async () => {
    const here = await promoting();
    const first = await here.promote('1.0.0');
    await inbox(here);
    await say(here, first.freight[0]);
    await here.waitForEnd(first);
    const other = await here.promote('2.0.0');
    await inbox(here);
    await say(here, other.freight[0]);
    await here.waitForEnd(other);

    const again = await here.promote('1.0.0');
    expect(again.id).not.toBe(first.id);
    await here.waitForMessage(again, /Waiting for 1 approval/);
    expect(await here.details(again)).toMatchObject({
      phase: 'Running',
      asks: [{ requirements: [{ approval: { approvals: [] } }] }],
    });
    await say(here, again.freight[0]);
    expect(await here.waitForEnd(again)).toMatchObject({ phase: 'Succeeded' });
  });

  it('uses a separate gate ID for a task', async () => {
    const here = await setUp({
      verification: { tasks: [asking({ from: ['owner'] })] },
      promotion: { steps: [{ uses: 'compose-output' }] },
    });
    const promotion = await here.promote('1.0.0');
    const ended = await here.waitForEnd(promotion);
    const gate = await until(async () => {
      const { items } = await here.store.listWaits({
        kind: 'approval',
        limit: 9,
      });
      return items[0]?.gate;
    });
    expect(gate).toMatch(/^task:verification\/ask\//);
    expect(await inbox(here, RITA, gate)).toMatchObject([
      { promotion: { id: promotion.id }, gates: [gate] },
    ]);
    await expect(
      say(here, ended.freight[0], ADA, 'approve', gate),
    ).rejects.toThrow(/does not allow self-approval/);
    await say(here, ended.freight[0], RITA, 'approve', gate);
    await until(async () => {
      const { run } = await here.details(promotion);
      return run?.verification === 'Succeeded';
    });
  });

  it('cancels the request when the promotion is aborted', async () => {
    const here = await promoting();
    const promotion = await here.promote('1.0.0');
    await inbox(here);
    await here.engine.abortPromotion(promotion.id, ADA);
    expect(await here.waitForEnd(promotion)).toMatchObject({
      phase: 'Aborted',
    });
    const { items } = await here.store.listWaits({
      kind: 'approval',
      limit: 9,
    });
    expect(items).toEqual([]);
    await expect(say(here, promotion.freight[0])).rejects.toThrow(
      /unknown gate or freeze step:ask/,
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
