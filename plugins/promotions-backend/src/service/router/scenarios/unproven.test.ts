import { Board, Gate } from '@promotions/backstage-plugin-promotions-common';
import { EvidenceGap } from '@promotions/backstage-plugin-promotions-common/internal';
import { createTestApi } from '@promotions/testkit/api';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { linearPipeline } from '@promotions/testkit/engine';
import { moveFreight, recordEvidence } from '../../../planner/pass/state/stays';
import { changePipeline } from '../../../engine/changePipeline';
import { OutboxRecorder } from '../../../integrations/outbox/__testUtils__/OutboxRecorder';
import { EngineSnapshot } from '../../../engine/administration/rules';

const HOUR = 3_600_000;

describeAnyDatabase('a version that has not run', databases => {
  /** A policy promotes to staging, and dev has verified 1.0.0 without pods. */
  async function setUp(gates: Gate[] = [], gap: EvidenceGap = 'idle') {
    const api = await createTestApi(await databases.create(), {
      pipeline: linearPipeline({ staging: gates }),
    });
    const { call, id, access } = api;
    const policy = { name: 'auto', stages: ['staging'], autoPromotion: true };
    const created = await call('post', '/policies').send(policy).expect(201);
    const verifyIdle = async (version: string) => {
      const { id: freight } = await api.freight(version);
      await changePipeline(access, id, (snapshot, now) => ({
        next: moveFreight(snapshot, {
          verified: [
            { stage: 'dev', freight, at: now.toISOString(), evidenceGap: gap },
          ],
        }),
        result: undefined,
      }));
      return freight;
    };
    const freight = await verifyIdle('1.0.0');
    const change = (edit: (it: EngineSnapshot) => EngineSnapshot) =>
      changePipeline(access, id, it => ({
        next: edit(it),
        result: undefined,
      }));
    return {
      api,
      verifyIdle,
      prove: () =>
        change(it => recordEvidence(it, { stage: 'dev', freight: [freight] })),
      async wait(ms: number) {
        api.pass(ms);
        await change(it => it);
      },
      promote: () =>
        call('post', `/pipelines/${id}/promotions`).send({
          stage: 'staging',
          freight,
        }),
      updatePolicy: (changes: object) =>
        call('put', `/policies/${created.body.id}`).send({
          ...policy,
          ...changes,
        }),
      async staging() {
        await api.settle();
        const { body } = await call('get', `/pipelines/${id}/board`);
        return (body as Board).stages[1];
      },
      async notifications() {
        const all = await OutboxRecorder.drain(api);
        return all
          .filter(({ topic }) => topic === 'stage-stalled')
          .map(({ title }) => title);
      },
    };
  }

  it('waits, and is promoted by the policy once it has run', async () => {
    const { staging, prove } = await setUp();
    const { promotion, findings } = await staging();
    expect(promotion).toBeUndefined();
    expect(findings!.map(it => it.kind)).toEqual(['empty', 'unproven']);

    await prove();
    expect(await staging()).toMatchObject({
      promotion: { trigger: 'policy' },
      findings: [{ kind: 'promoting' }, { kind: 'empty' }],
    });
  });

  it('is notified once after a day, with an all-clear', async () => {
    const { wait, verifyIdle, notifications, updatePolicy } = await setUp();
    await wait(23 * HOUR);
    await verifyIdle('1.1.0');
    expect(await notifications()).toEqual([]);

    await wait(HOUR);
    expect(await notifications()).toEqual([
      'podinfo: Automatic promotion to staging is waiting.',
    ]);
    await verifyIdle('1.2.0');
    await wait(25 * HOUR);
    expect(await notifications()).toEqual([]);

    await updatePolicy({ allowIdleUpstream: true }).expect(200);
    await wait(0);
    await wait(60_000);
    expect(await notifications()).toEqual([
      expect.stringContaining('[Resolved]'),
    ]);
  });

  it('can be promoted by a user, which does not pause automation', async () => {
    const { promote, staging } = await setUp();
    const { body } = await promote().expect(201);
    expect(body.decision.notes).toMatchObject([{ kind: 'unproven' }]);
    expect(await staging()).toMatchObject({
      holds: [],
      findings: [{ kind: 'promoting' }, { kind: 'empty' }],
    });
  });

  describe('behind an approval', () => {
    const approval: Gate = {
      kind: 'approval',
      name: 'release',
      from: [],
      count: 1,
      preventSelfApproval: false,
    };

    it('is reported, and the approvers are asked once it has run', async () => {
      const { staging, prove } = await setUp([approval]);
      const kinds = async () => (await staging()).findings!.map(it => it.kind);
      expect(await kinds()).toEqual(['empty', 'unproven']);
      await prove();
      expect(await kinds()).toEqual(['empty', 'needsApproval']);
    });
  });

  it('is promoted by a policy with allowIdleUpstream', async () => {
    const { api, updatePolicy, staging } = await setUp();
    await updatePolicy({ allowIdleUpstream: true }).expect(200);
    expect((await staging()).promotion?.trigger).toBe('policy');
    const { text } = await api.call('get', `/pipelines/${api.id}/timeline`);
    expect(text).toContain('promoting versions that have not run is on');
  });

  it('is promoted from an unwatched stage only with allowUnwatchedUpstream', async () => {
    const { updatePolicy, staging } = await setUp([], 'unwatched');
    await updatePolicy({ allowIdleUpstream: true }).expect(200);
    expect((await staging()).promotion).toBeUndefined();

    await updatePolicy({ allowUnwatchedUpstream: true }).expect(200);
    expect((await staging()).promotion?.trigger).toBe('policy');
  });

  it('accepts allowIdleUpstream only beside autoPromotion, even if that is off', async () => {
    const { updatePolicy } = await setUp();
    const allows = { allowIdleUpstream: true, autoRollback: true };
    await updatePolicy({ ...allows, autoPromotion: false }).expect(200);
    const { text } = await updatePolicy({
      ...allows,
      autoPromotion: undefined,
    }).expect(400);
    expect(text).toContain('has no effect without autoPromotion');
  });
});
