import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import { describeSqlite } from '@promotions/testkit/databases';
import {
  ADA,
  aPolicy,
  approvalGate,
  createTestEngine,
  RITA,
  singleStagePipeline,
} from '@promotions/testkit/engine';

const gate = 'safe/release';
const stage = 'dev';
const PUSHED: Partial<StepRecord> = {
  state: 'Succeeded',
  attempts: 1,
  left: [{ revision: 'a'.repeat(40), branch: 'main' }],
};

describeSqlite('a rejection during a promotion', databases => {
  async function promote(override?: string[], last = 'compose-output') {
    const steps = [{ uses: 'compose-output' }, { uses: last }];
    const setup = await createTestEngine(databases, {
      pipeline: singleStagePipeline({
        stage: {
          promotion: { steps: steps.map(it => ({ ...it, with: { a: 'b' } })) },
        },
      }),
      policies: [aPolicy('safe', { gates: [approvalGate('release')] })],
    });
    const { id, engine, store, access } = setup;
    const freight = await setup.freight('1.1.0');
    const decide = (decision: 'approve' | 'reject') =>
      engine.approve(id, { stage, freight, gate, decision }, RITA);
    if (!override) {
      await decide('approve');
    }
    const request = { stage, freight, override, reason: 'Urgent.' };
    const { promotion } = await engine.createPromotion(id, request, ADA);
    const read = async () => (await store.getPromotion(promotion!.id))!;
    return {
      ...setup,
      decide,
      reject: (version = freight) =>
        engine.rejectFreight(id, { freight: version, reason: 'Bad.' }, RITA),
      state: async () => (await read()).promotion,
      async record(...changes: Partial<StepRecord>[]) {
        const work = { kind: 'promotion', id: promotion!.id } as const;
        const lease = await store.claimWork(work, 'w', access.now(), 9_000);
        const records = (await read()).steps.map((step, index) => ({
          ...step,
          startedAt: access.now().toISOString(),
          ...changes[index],
        }));
        await store.saveSteps(work, lease!.fence, records);
      },
    };
  }

  const aborting = {
    abortRequestedBy: expect.any(String),
    message: expect.stringMatching(/^Rejected by rita/),
  };

  it('aborts it at the approval, and says so', async () => {
    const dev = await promote();
    const { requirements } = await dev.decide('reject');

    expect(requirements.at(-1)?.message).toContain('promotion is aborted');
    expect(await dev.state()).toMatchObject(aborting);
  });

  it('aborts it for the pipeline, even with an override', async () => {
    const dev = await promote([gate]);
    await dev.reject();

    expect(await dev.state()).toMatchObject(aborting);
  });

  it('says that it continues once it has changed the stage', async () => {
    const dev = await promote();
    await dev.record(PUSHED);
    const { requirements } = await dev.decide('reject');

    expect(requirements.at(-1)?.message).toContain('and continues');
    expect((await dev.state()).abortRequestedBy).toBeUndefined();
  });

  it('aborts it after an image was copied, while the push is still to come', async () => {
    const dev = await promote(undefined, 'git-push');
    await dev.record({ ...PUSHED, left: [{ revision: 'sha256:abc' }] });
    await dev.decide('reject');

    expect(await dev.state()).toMatchObject(aborting);
  });

  it('does not abort it at an approval that it overrode', async () => {
    const dev = await promote([gate]);
    await dev.decide('reject');

    expect((await dev.state()).abortRequestedBy).toBeUndefined();
  });

  it('does not abort it for another version', async () => {
    const dev = await promote();
    await dev.reject(await dev.freight('1.2.0'));

    expect((await dev.state()).abortRequestedBy).toBeUndefined();
  });
});
