import { describeSqlite } from '@promotions/testkit/databases';
import {
  ADA,
  aFreeze,
  aPolicy,
  approvalGate,
  createTestEngine,
  RITA,
  singleStagePipeline,
  TestEngineOptions,
  UMA,
} from '@promotions/testkit/engine';
import { goodDocument } from '@promotions/testkit/fixtures';

const DAY = 86_400;
const CI = { ref: 'service:ci', kind: 'service' } as const;
const gate = 'safe/release';
const MESSAGE =
  'Deploy ${{ freight.version }} for ${{ freight.metadata.team }}';

const pipelineWith = (message: string) =>
  singleStagePipeline({
    stage: {
      promotion: { steps: [{ uses: 'compose-output', with: { message } }] },
    },
  });

describeSqlite('an approval', databases => {
  /** A stage with a mandatory approval. Ada creates and promotes the versions. */
  async function setUp(options: TestEngineOptions = {}) {
    const release = approvalGate('release', { expiresAfter: 7 * DAY * 1000 });
    const setup = await createTestEngine(databases, {
      pipeline: pipelineWith(MESSAGE),
      policies: [aPolicy('safe', { gates: [release] })],
      ...options,
    });
    const { id, engine, store, access } = setup;
    const decide = (
      freight: string,
      actor = RITA,
      decision: 'approve' | 'reject' = 'approve',
    ) => engine.approve(id, { stage: 'dev', freight, gate, decision }, actor);
    const promote = (freight: string) =>
      engine.createPromotion(id, { stage: 'dev', freight }, ADA);
    const decision = async (freight: string) =>
      (await engine.decisions(id, { stage: 'dev', freight }, ADA)).items[0];
    return {
      ...setup,
      decide,
      promote,
      decision,
      async edit(message: string) {
        const pipeline = pipelineWith(message);
        await store.savePipelineDocument(
          goodDocument({ pipeline }),
          access.now(),
        );
        await engine.reconcile(id);
      },
      async release(version: string, phase?: 'Failed') {
        const freight = await setup.freight(version);
        await decide(freight);
        await promote(freight);
        await setup.finish('dev', phase);
        return freight;
      },
      withdraw: (freight: string) =>
        engine.withdrawApproval(id, { stage: 'dev', freight, gate }, RITA),
    };
  }

  /** The message was reworded after 1.0.0, and approved with 1.1.0. */
  async function afterEdit(
    message = `${MESSAGE}.`,
    options?: TestEngineOptions,
  ) {
    const dev = await setUp(options);
    const old = await dev.release('1.0.0');
    dev.advanceSeconds(DAY);
    await dev.edit(message);
    return { ...dev, old, later: await dev.release('1.1.0') };
  }

  type Edited = Awaited<ReturnType<typeof afterEdit>>;

  describe('of a version that the stage has verified', () => {
    it.each([
      `${MESSAGE}.`,
      'Release',
      'Release ${{ freight.id }} of ${{ pipeline.name }}',
    ])(
      'covers a rollback once a later release has approved the message %j',
      async message => {
        const dev = await afterEdit(message);
        await dev.engine.rejectFreight(
          dev.id,
          { freight: dev.later, reason: 'Bad.' },
          UMA,
        );

        expect((await dev.promote(dev.old)).promotion).toMatchObject({
          phase: 'Running',
          rollback: { from: [dev.later] },
        });
      },
    );

    it('covers a return after that release has failed', async () => {
      const dev = await setUp();
      const old = await dev.release('1.0.0');
      await dev.edit('Release');
      await dev.release('1.1.0', 'Failed');

      expect((await dev.decision(old)).verdict).toBe('Eligible');
    });

    it.each<[string, (dev: Edited) => unknown]>([
      ['it has expired', dev => dev.advanceSeconds(6.5 * DAY)],
      ['it is withdrawn', dev => dev.withdraw(dev.old)],
      ['the later approval is withdrawn', dev => dev.withdraw(dev.later)],
      [
        'another approver rejects it',
        dev => dev.decide(dev.old, UMA, 'reject'),
      ],
      ['the steps are edited again', dev => dev.edit('Release')],
      [
        'the new steps are approved, but not released',
        async dev => {
          await dev.edit('Release');
          await dev.decide(await dev.freight('1.2.0'));
        },
      ],
      [
        'an input has changed',
        dev =>
          dev.engine.updateFreight(
            dev.id,
            dev.old,
            { metadata: { team: 'other' } },
            ADA,
          ),
      ],
    ])('does not cover it if %s', async (_, change) => {
      const dev = await afterEdit();
      await change(dev);

      expect((await dev.decision(dev.old)).verdict).not.toBe('Eligible');
    });

    it('does not cover an editable value that only the new steps read', async () => {
      const dev = await afterEdit('${{ freight.alias }}');

      expect((await dev.decision(dev.old)).verdict).toBe('Waiting');
    });

    it('does not lift a freeze', async () => {
      const windows = [{ from: '2026-01-12T00:00:00Z' }];
      const dev = await afterEdit(undefined, {
        freezes: [aFreeze('winter', { windows })],
      });
      dev.advanceSeconds(DAY);

      await expect(dev.promote(dev.old)).rejects.toThrow(/winter/);
    });
  });

  it('of a version that the stage has not verified stays stale', async () => {
    const dev = await setUp();
    const skipped = await dev.freight('1.0.0');
    await dev.decide(skipped);
    await dev.edit('Release');
    await dev.release('1.1.0');

    expect((await dev.decision(skipped)).verdict).toBe('Waiting');
  });

  describe('by the creator of the version', () => {
    it('does not let a policy promote it', async () => {
      const gates = [approvalGate('release')];
      const dev = await setUp({
        policies: [aPolicy('safe', { gates, autoPromotion: true })],
      });
      const freight = await dev.freight('1.0.0');
      await dev.settle();
      expect(await dev.engine.inboxOf(dev.id, ['dev'], ADA)).toEqual([]);
      expect(await dev.engine.inboxOf(dev.id, ['dev'], RITA)).toHaveLength(1);

      await dev.decide(freight, ADA);
      await dev.settle();
      expect(await dev.promotions()).toEqual([]);

      await dev.decide(freight, RITA);
      await dev.settle();
      expect(await dev.promotions()).toMatchObject([{ trigger: 'policy' }]);
    });

    it('does not let CI promote it, and is refused once CI has requested it', async () => {
      const dev = await setUp();
      const freight = await dev.freight('1.0.0');
      await dev.decide(freight, ADA);
      await dev.engine.createPromotion(
        dev.id,
        { stage: 'dev', freight, request: true },
        CI,
      );

      expect(await dev.promotions()).toMatchObject([{ phase: 'Pending' }]);
      expect(
        (await dev.decision(freight)).requirements.at(-1)?.approval,
      ).toMatchObject({
        creator: ADA.ref,
        ignored: [{ why: expect.stringContaining('The creator of a version') }],
      });
      await expect(dev.decide(freight, ADA)).rejects.toThrow(
        'You created 1.0.0, and the requirement release does not allow self-approval.',
      );
    });

    it('cannot be met for CI if she is the only approver', async () => {
      const gates = [approvalGate('release', { from: [ADA.ref] })];
      const dev = await setUp({ policies: [aPolicy('safe', { gates })] });
      const about = { stage: 'dev', freight: await dev.freight('1.0.0') };
      const [{ requirements }] = (await dev.engine.decisions(dev.id, about, CI))
        .items;

      expect(requirements.at(-1)).toMatchObject({
        message: expect.stringContaining('but one of them created the version'),
        approval: { unattainable: true },
      });
    });

    it('counts for a rollback to a version that the stage has verified', async () => {
      const dev = await afterEdit();
      await dev.withdraw(dev.old);
      await dev.decide(dev.old, ADA);
      const request = { stage: 'dev', freight: dev.old };

      expect(
        (await dev.engine.createPromotion(dev.id, request, CI)).promotion
          ?.phase,
      ).toBe('Running');
    });
  });
});
