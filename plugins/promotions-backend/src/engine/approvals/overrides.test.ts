import {
  Gate,
  OverrideRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  aFreeze,
  aPolicy,
  approvalGate,
  boardStages,
  createTestEngine,
  linearPipeline,
  RITA,
  TestEngine,
  UMA,
} from '@promotions/testkit/engine';

const MINUTE = 60_000;
const SLOW: Gate = { kind: 'wait', name: 'slow', duration: 3_600_000 };

const after = (setup: TestEngine, ms: number) =>
  new Date(setup.clock.now.getTime() + ms).toISOString();

function overrideSlowGate(
  setup: TestEngine,
  freight: string,
  options: Partial<OverrideRequest> = {},
) {
  return setup.engine.overrideGates(
    setup.id,
    {
      stage: 'dev',
      freight,
      gates: ['slow'],
      reason: 'Production is down.',
      expiresAt: after(setup, 10 * MINUTE),
      ...options,
    },
    RITA,
  );
}

const promote = (setup: TestEngine, freight: string) =>
  setup.engine.createPromotion(
    setup.id,
    { stage: 'dev', freight, request: true },
    ADA,
  );

const withGates = (...gates: Gate[]) => ({
  pipeline: linearPipeline({ dev: gates }),
});

describeAnyDatabase('an override', databases => {
  it('bypasses the gate immediately, and records the user, reason and expiry', async () => {
    const setup = await createTestEngine(databases, withGates(SLOW));
    const freight = await setup.freight('1.0.0');
    await promote(setup, freight);
    expect(await setup.promotions()).toMatchObject([{ phase: 'Pending' }]);
    const [override] = await overrideSlowGate(setup, freight);
    expect(override).toMatchObject({
      stage: 'dev',
      freight,
      gate: 'slow',
      by: RITA.ref,
      reason: 'Production is down.',
    });
    const [promotion] = await setup.promotions();
    expect(promotion).toMatchObject({
      phase: 'Running',
      decision: {
        verdict: 'Eligible',
        requirements: expect.arrayContaining([
          expect.objectContaining({
            id: 'slow',
            status: 'Overridden',
            override: expect.objectContaining({ id: override.id }),
          }),
        ]),
      },
    });
  });

  it('is created atomically with a promotion', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(SLOW, approvalGate('release')),
    );
    const freight = await setup.freight('1.0.0');
    const breakGlass = (override: string[], reason?: string) =>
      setup.engine.createPromotion(
        setup.id,
        { stage: 'dev', freight, override, reason },
        RITA,
      );
    const overrides = async () =>
      (await setup.store.readSnapshot(setup.id))?.overrides;

    await expect(breakGlass(['slow'], 'It burns.')).rejects.toThrow(
      /is not ready for dev\. release: /,
    );
    await expect(breakGlass(['slow', 'release'])).rejects.toThrow(
      'reason: required. Explain why the requirements are overridden.',
    );
    await expect(breakGlass(['upstream'], 'It burns.')).rejects.toThrow(
      /^override\[0\]: .* Clear the version for the stage\.$/,
    );
    expect(await overrides()).toEqual([]);
    expect(await setup.promotions()).toEqual([]);

    expect(await breakGlass(['slow', 'release'], 'It burns.')).toMatchObject({
      outcome: 'created',
      promotion: { phase: 'Running', reason: 'It burns.' },
      decision: { verdict: 'Eligible' },
    });
    const audit = { by: RITA.ref, reason: 'It burns.' };
    const stored = await overrides();
    expect(stored).toHaveLength(2);
    expect(stored).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ gate: 'slow', ...audit }),
        expect.objectContaining({ gate: 'release', ...audit }),
      ]),
    );
  });

  describe('created with a promotion', () => {
    const days = 24 * 3600;
    const VERY_SLOW: Gate = { ...SLOW, duration: 6 * days * 1000 };

    async function requested() {
      const setup = await createTestEngine(
        databases,
        withGates(VERY_SLOW, approvalGate('release')),
      );
      const freight = await setup.freight('1.0.0');
      const sendRequest = () =>
        setup.engine.createPromotion(
          setup.id,
          {
            stage: 'dev',
            freight,
            request: true,
            override: ['slow'],
            reason: 'It burns.',
          },
          RITA,
          'key-1',
        );
      const overrides = async () =>
        (await setup.store.readSnapshot(setup.id))?.overrides;
      return { setup, freight, ask: sendRequest, overrides };
    }

    it('lasts until the promotion ends, even if approval comes late', async () => {
      const { setup, freight, ask: sendRequest, overrides } = await requested();
      const { promotion } = await sendRequest();
      expect(await overrides()).toMatchObject([{ promotionId: promotion!.id }]);
      setup.advanceSeconds(2 * days);
      await setup.settle();
      await setup.engine.approve(
        setup.id,
        { stage: 'dev', freight, gate: 'release', decision: 'approve' },
        UMA,
      );
      expect(await setup.promotions()).toMatchObject([
        {
          phase: 'Running',
          decision: {
            requirements: expect.arrayContaining([
              expect.objectContaining({
                id: 'slow',
                message: expect.stringMatching(
                  /^Overridden by rita for this promotion: It burns\./,
                ),
              }),
            ]),
          },
        },
      ]);
      await setup.finish('dev', 'Succeeded');
      expect(await overrides()).toEqual([]);
    });

    it('ends when the promotion is aborted before it starts', async () => {
      const { setup, ask: sendRequest, overrides } = await requested();
      const { promotion } = await sendRequest();
      await setup.engine.abortPromotion(promotion!.id, RITA);
      expect(await overrides()).toEqual([]);
    });

    it('is created and recorded once for repeated requests', async () => {
      const { setup, ask: sendRequest, overrides } = await requested();
      const { promotion } = await sendRequest();
      const before = await overrides();
      setup.advanceSeconds(60);
      expect(await sendRequest()).toMatchObject({
        outcome: 'existing',
        promotion: { id: promotion!.id },
      });
      expect(await overrides()).toEqual(before);
      const { items } = await setup.store.listTimeline(setup.id, { limit: 10 });
      expect(
        items.filter(({ kind }) => kind === 'gate.overridden'),
      ).toHaveLength(1);
    });
  });

  it('starts a promotion that is already pending', async () => {
    const setup = await createTestEngine(databases, withGates(SLOW));
    const freight = await setup.freight('1.0.0');
    const { promotion } = await promote(setup, freight);
    expect(
      await setup.engine.createPromotion(
        setup.id,
        { stage: 'dev', freight, override: ['slow'], reason: 'It burns.' },
        RITA,
      ),
    ).toMatchObject({
      outcome: 'existing',
      promotion: { id: promotion!.id, phase: 'Running' },
    });
  });

  it('records the previous decision in the timeline', async () => {
    const setup = await createTestEngine(databases, withGates(SLOW));
    const freight = await setup.freight('1.0.0');
    await overrideSlowGate(setup, freight);
    const { items } = await setup.store.listTimeline(setup.id, { limit: 10 });
    expect(items.find(({ kind }) => kind === 'gate.overridden')).toMatchObject({
      actor: RITA.ref,
      freight,
      message: expect.stringMatching(
        / until \d{4}-\d\d-\d\d \d\d:\d\d UTC\. Production is down\./,
      ),
      data: { gates: ['slow'], decision: { verdict: 'Waiting' } },
    });
  });

  it('applies to one freight and one stage only', async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({ dev: [SLOW], staging: [SLOW] }),
    });
    const first = await setup.freight('1.0.0');
    const second = await setup.freight('2.0.0');
    await overrideSlowGate(setup, first);
    const { items } = await setup.engine.decisions(
      setup.id,
      { stage: 'dev' },
      ADA,
    );
    expect(Object.fromEntries(items.map(d => [d.freight, d.verdict]))).toEqual({
      [first]: 'Eligible',
      [second]: 'Waiting',
    });
  });

  it('has no effect if it expires while the promotion waits for another gate', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(SLOW, approvalGate('release')),
    );
    const freight = await setup.freight('1.0.0');
    await promote(setup, freight);
    await overrideSlowGate(setup, freight, { expiresAt: after(setup, MINUTE) });
    setup.advanceSeconds(60);
    await setup.settle();
    expect(
      await setup.engine.approve(
        setup.id,
        { stage: 'dev', freight, gate: 'release', decision: 'approve' },
        UMA,
      ),
    ).toMatchObject({ verdict: 'Waiting' });
    expect(await setup.promotions()).toMatchObject([{ phase: 'Pending' }]);
    setup.advanceSeconds(3600);
    await setup.settle();
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });

  it('does not apply to a gate that has changed since', async () => {
    const setup = await createTestEngine(databases, withGates(SLOW));
    const freight = await setup.freight('1.0.0');
    await overrideSlowGate(setup, freight);
    const { document } = (await setup.store.getPipeline(setup.id))!;
    const { entityRef } = (await setup.store.getPipeline(setup.id))!;
    await setup.store.savePipelineDocument(
      {
        entityRef,
        ref: document.ref,
        status: { ref: document.ref, state: 'Good', errors: [] },
        pipeline: linearPipeline({
          dev: [{ ...SLOW, duration: 7_200_000 } as Gate],
        }),
        source: 'changed',
        entity: {},
      },
      setup.clock.now,
    );
    expect(await promote(setup, freight)).toMatchObject({
      decision: { verdict: 'Waiting' },
    });
  });

  it('ends when it is revoked', async () => {
    const setup = await createTestEngine(databases, withGates(SLOW));
    const freight = await setup.freight('1.0.0');
    const [{ id }] = await overrideSlowGate(setup, freight);
    await setup.engine.revokeOverride(setup.id, id, UMA);
    await expect(
      setup.engine.revokeOverride(setup.id, id, UMA),
    ).rejects.toMatchObject({ name: 'NotFoundError' });
    expect(await promote(setup, freight)).toMatchObject({
      decision: { verdict: 'Waiting' },
    });
    expect(await setup.timelineKinds()).toContain('gate.overrideRevoked');
  });

  it('can be revoked if its freight is too old for the snapshot', async () => {
    const setup = await createTestEngine(databases, withGates(SLOW));
    const { store } = setup;
    const old = await setup.freight('1.0.0');
    const [{ id }] = await overrideSlowGate(setup, old);
    await setup.freight('2.0.0');
    const readSnapshot = store.readSnapshot.bind(store);
    jest
      .spyOn(store, 'readSnapshot')
      .mockImplementation((pipelineId, options) =>
        readSnapshot(pipelineId, { freightLimit: 1, ...options }),
      );
    await setup.engine.revokeOverride(setup.id, id, UMA);
    expect(await promote(setup, old)).toMatchObject({
      decision: { verdict: 'Waiting' },
    });
    const { items } = await store.listTimeline(setup.id, {
      limit: 9,
      freight: old,
    });
    expect(items.map(({ kind }) => kind)).toContain('gate.overrideRevoked');
  });

  it('bypasses freezes and policy gates', async () => {
    const setup = await createTestEngine(databases, {
      policies: [aPolicy('careful', { gates: [approvalGate('release')] })],
      freezes: [
        aFreeze('winter', {
          stages: ['dev'],
          windows: [{ to: '2026-02-01T00:00:00.000Z' }],
        }),
      ],
    });
    const freight = await setup.freight('1.0.0');
    await expect(promote(setup, freight)).resolves.toMatchObject({
      promotion: { phase: 'Pending' },
    });
    await overrideSlowGate(setup, freight, { gates: ['freeze/winter'] });
    expect(await setup.promotions()).toMatchObject([{ phase: 'Pending' }]);
    await overrideSlowGate(setup, freight, { gates: ['careful/release'] });
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });

  it('is idempotent', async () => {
    const setup = await createTestEngine(databases, withGates(SLOW));
    const freight = await setup.freight('1.0.0');
    const expiresAt = after(setup, MINUTE);
    const first = await overrideSlowGate(setup, freight, { expiresAt });
    expect(
      await overrideSlowGate(setup, freight, {
        expiresAt,
        gates: ['slow', 'slow'],
      }),
    ).toEqual(first);
    expect((await setup.store.readSnapshot(setup.id))?.overrides).toEqual(
      first,
    );
  });

  it.each(['origin', 'rejected', 'upstream', 'soak'])(
    'never bypasses %s',
    async gate => {
      const setup = await createTestEngine(databases, withGates(SLOW));
      const freight = await setup.freight('1.0.0');
      await expect(
        overrideSlowGate(setup, freight, { gates: ['slow', gate] }),
      ).rejects.toMatchObject({
        name: 'InputError',
        message: expect.stringContaining(
          `gates[1]: ${gate} is a built-in requirement and cannot be overridden.`,
        ),
      });
      expect((await setup.store.readSnapshot(setup.id))?.overrides).toEqual([]);
    },
  );

  it.each<[string, (setup: TestEngine) => Partial<OverrideRequest>, string]>([
    ['without a reason', () => ({ reason: ' ' }), 'reason: required'],
    [
      'that has expired',
      setup => ({ expiresAt: after(setup, 0) }),
      'expiresAt: must be a time in the future',
    ],
    [
      'with an invalid expiry',
      () => ({ expiresAt: 'soon' }),
      'expiresAt: must be a time in the future',
    ],
    [
      'longer than the maximum',
      setup => ({ expiresAt: after(setup, 7 * 86_400_000 + 1) }),
      'An override lasts at most 7d',
    ],
    ['of no gates', () => ({ gates: [] }), 'gates: must name at least one'],
    [
      'of an unknown gate',
      () => ({ gates: ['fast'] }),
      'gates[0]: unknown requirement or freeze fast in dev. Available: slow.',
    ],
  ])('%s is refused', async (_, invalid, message) => {
    const setup = await createTestEngine(databases, withGates(SLOW));
    const freight = await setup.freight('1.0.0');
    await expect(
      overrideSlowGate(setup, freight, invalid(setup)),
    ).rejects.toMatchObject({
      name: 'InputError',
      message: expect.stringContaining(message),
    });
  });

  it('appears on the board while it is active', async () => {
    const setup = await createTestEngine(databases, withGates(SLOW));
    const freight = await setup.freight('1.0.0');
    await overrideSlowGate(setup, freight, { expiresAt: after(setup, MINUTE) });
    const shown = async () => {
      const stages = await boardStages(setup);
      return stages[0].overrides.map(({ gate }) => gate);
    };
    expect(await shown()).toEqual(['slow']);
    setup.advanceSeconds(60);
    expect(await shown()).toEqual([]);
  });
});
