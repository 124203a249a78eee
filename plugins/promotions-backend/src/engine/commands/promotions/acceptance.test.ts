import {
  CreatePromotionRequest,
  Gate,
} from '@promotions/backstage-plugin-promotions-common';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  aFreeze,
  approvalGate,
  createTestEngine,
  linearPipeline,
  RITA,
  singleStagePipeline,
  TestEngine,
  TestEngineOptions,
} from '@promotions/testkit/engine';
import * as fc from 'fast-check';
import { Actor } from '../../callers';

const CI: Actor = { ref: 'external:ci', kind: 'service' };
const HOUR = 3600;
const FREEZE = 'freeze/audit';
const OVERRIDE = { override: [FREEZE], reason: 'It is urgent.' };

/** Lasts from one to three hours after the test's clock starts. */
const freezeOf = (stage: string) =>
  aFreeze('audit', {
    stages: [stage],
    windows: [{ from: '2026-01-10T13:00:00Z', to: '2026-01-10T15:00:00Z' }],
  });

const request = (
  setup: TestEngine,
  fields: Partial<CreatePromotionRequest>,
  actor = ADA,
) => {
  setup.advanceSeconds(1);
  return setup.engine.createPromotion(
    setup.id,
    { stage: 'dev', freight: '', ...fields },
    actor,
  );
};

async function release(setup: TestEngine, version: string, stage = 'dev') {
  const { freight } = await setup.promote(version, stage);
  await setup.finish(stage);
  await setup.event(`${stage} ${version}`, stage, version);
  return freight[0];
}

describeAnyDatabase('a request that joins a pending promotion', databases => {
  /** `dev` ran 1.0.0, runs 1.1.0, and is frozen. */
  async function frozen() {
    const setup = await createTestEngine(databases, {
      freezes: [freezeOf('dev')],
    });
    const versions = {
      previous: await release(setup, '1.0.0'),
      current: await release(setup, '1.1.0'),
      older: await setup.freight('0.9.0'),
      newer: await setup.freight('1.2.0'),
    };
    setup.advanceSeconds(HOUR);
    return { setup, versions };
  }

  it('does not start a rollback if it only goes forward', async () => {
    const { setup, versions } = await frozen();
    const freight = versions.previous;
    await request(setup, { freight, rollback: true, request: true });

    await expect(
      request(setup, { freight, rollback: false, ...OVERRIDE }, CI),
    ).rejects.toMatchObject({ name: 'ConflictError' });
    expect((await setup.snapshot()).overrides).toEqual([]);

    const { promotion } = await request(setup, { freight, ...OVERRIDE }, RITA);
    expect(promotion?.phase).toBe('Running');
  });

  it('does not pass for a rollback if the promotion marks nothing', async () => {
    const { setup, versions } = await frozen();
    await request(setup, { freight: versions.older, request: true });

    await expect(
      request(setup, { freight: versions.older, rollback: true }),
    ).rejects.toThrow('without marking the newer one');
  });

  it('applies the override of a retry', async () => {
    const setup = await createTestEngine(databases, {
      freezes: [freezeOf('dev')],
    });
    const { id } = await setup.promote('1.0.0');
    await setup.finish('dev', 'Failed');
    setup.advanceSeconds(HOUR);
    const first = await setup.engine.retryPromotion(id, { request: true }, ADA);

    expect(await setup.engine.retryPromotion(id, {}, ADA)).toMatchObject({
      outcome: 'existing',
      promotion: { phase: 'Pending' },
    });
    expect(await setup.engine.retryPromotion(id, OVERRIDE, RITA)).toMatchObject(
      {
        promotion: { id: first.promotion!.id, phase: 'Running' },
      },
    );
  });

  it('must name all members of a set to override anything', async () => {
    const pipeline = singleStagePipeline({
      origins: ['app', 'chart'],
      stage: {
        promotion: {
          together: true,
          steps: [{ uses: 'compose-output', with: {} }],
        },
      },
    });
    const setup = await createTestEngine(databases, {
      pipeline,
      freezes: [freezeOf('dev')],
    });
    const [freight, other] = await Promise.all(
      ['app', 'chart'].map(async origin => {
        const artifacts = [
          { kind: 'generic' as const, name: origin, version: '1.0.0' },
        ];
        return (
          await setup.engine.createFreight(setup.id, { origin, artifacts }, ADA)
        ).freight.id;
      }),
    );
    setup.advanceSeconds(HOUR);
    await request(setup, { freight, with: [other], request: true });

    await expect(request(setup, { freight, ...OVERRIDE })).rejects.toThrow(
      'Name all of them',
    );
    const { promotion } = await request(setup, {
      freight,
      with: [other],
      ...OVERRIDE,
    });
    expect(promotion?.phase).toBe('Running');
  });

  it('changes something only if it would be accepted as a new request, and else returns the promotion', async () => {
    const flag = fc.constantFrom(undefined, true, false);
    const scenario = fc.record({
      version: fc.constantFrom(
        'previous',
        'current',
        'older',
        'newer' as const,
      ),
      pending: fc.record({
        rollback: fc.constantFrom(undefined, true),
        mark: flag,
      }),
      joining: fc.record({ rollback: flag, mark: flag, request: flag }),
      hasOverride: fc.boolean(),
      replaces: fc.constantFrom(undefined, 'current', 'previous' as const),
      actor: fc.constantFrom(ADA, RITA, CI),
    });
    const { setup, versions } = await frozen();
    const seen = new Set<string>();

    await fc.assert(
      fc.property(
        scenario,
        async ({ version, pending, joining, hasOverride, replaces, actor }) => {
          const freight = versions[version];
          const fields = {
            freight,
            ...joining,
            ...(hasOverride && OVERRIDE),
            seen: replaces && [versions[replaces]],
            dryRun: true,
          };
          const asNew = await request(setup, fields, actor);
          const { promotion } = await request(setup, {
            freight,
            ...pending,
            request: true,
          });
          const joined = await request(setup, fields, actor);
          await setup.engine.abortPromotion(promotion!.id, ADA);

          const kind = joined.effect!.kind;
          seen.add(kind);
          const changes = kind === 'start' || kind === 'wait';
          expect(changes && asNew.effect!.kind === 'refuse').toBe(false);
          // Without an override, it is refused only if it disagrees about what to mark.
          expect(
            hasOverride ||
              kind === 'none' ||
              /mark/.test(joined.effect!.message),
          ).toBe(true);
        },
      ),
      { seed: 7, numRuns: 120 },
    );

    expect([...seen].sort()).toEqual(['none', 'refuse', 'start']);
  });
});

describeAnyDatabase(
  'a request in a stage with automatic promotion',
  databases => {
    const withGate = (gate: Gate) =>
      createTestEngine(databases, {
        pipeline: linearPipeline({ dev: [gate] }),
        automatic: ['dev'],
      });

    it.each<Gate>([
      approvalGate('release'),
      { kind: 'wait', name: 'slow', duration: HOUR * 1000 },
    ])(
      "pauses nothing if the policy's version only waits for its $kind",
      async gate => {
        const setup = await withGate(gate);
        const freight = await setup.freight('1.0.0');

        const { effect } = await request(setup, { freight, request: true });

        expect(effect).toMatchObject({ kind: 'wait' });
        expect(effect?.pauses).toBeUndefined();
        expect((await setup.snapshot()).holds).toEqual([]);
      },
    );

    it('pauses it for an older version that waits for a freeze', async () => {
      const setup = await createTestEngine(databases, {
        automatic: ['dev'],
        freezes: [freezeOf('dev')],
      });
      setup.advanceSeconds(HOUR);
      const freight = await setup.freight('1.1.0');
      const newest = await setup.freight('1.2.0');
      const ask = (id: string) =>
        request(setup, { freight: id, request: true, dryRun: true });

      expect((await ask(freight)).effect?.pauses).toBe(true);
      expect((await ask(newest)).effect?.pauses).toBeUndefined();
    });

    it("keeps another user's pause while the request waits", async () => {
      const setup = await createTestEngine(databases, {
        pipeline: linearPipeline({ dev: [approvalGate('release')] }),
        automatic: ['dev'],
      });
      const freight = await setup.freight('1.0.0');
      await setup.engine.setHold(
        setup.id,
        { stage: 'dev', origin: 'app' },
        RITA,
      );

      await request(setup, { freight, request: true });

      expect((await setup.snapshot()).holds).toMatchObject([{ by: RITA.ref }]);
    });

    it('says beforehand that another version pauses it', async () => {
      const setup = await createTestEngine(databases, { automatic: ['dev'] });
      await setup.freight('1.1.0');
      await setup.finish('dev');
      const freight = await setup.freight('1.0.0');

      expect(
        (await request(setup, { freight, dryRun: true })).effect?.pauses,
      ).toBe(true);
      expect((await setup.snapshot()).holds).toEqual([]);
    });
  },
);

describeAnyDatabase(
  'a version that begins to fail in an earlier stage',
  databases => {
    /** `dev` has verified 1.1.0, and `staging` is frozen with 1.0.0. */
    async function waiting(options: TestEngineOptions = {}) {
      const pipeline = linearPipeline();
      pipeline.stages[0].healthy = ['Healthy'];
      const setup = await createTestEngine(databases, {
        pipeline,
        freezes: [freezeOf('staging')],
        ...options,
      });
      const report = (status: string) => {
        setup.advanceSeconds(1);
        return setup.reportCondition('Healthy', status);
      };
      setup.advanceSeconds(HOUR);
      const freight = await release(setup, '1.1.0');
      await report('True');
      return {
        setup,
        freight,
        report,
        async endFreeze() {
          setup.advanceSeconds(2 * HOUR);
          await setup.settle();
        },
        latest: async () => (await setup.promotions('staging')).at(0),
      };
    }

    async function held() {
      const world = await waiting();
      const fields = {
        stage: 'staging',
        freight: world.freight,
        request: true,
      };
      await request(world.setup, fields);
      await world.report('False');
      await world.endFreeze();
      expect(await world.latest()).toMatchObject({
        phase: 'Pending',
        request: { state: 'waiting', awaitsUpstream: true },
      });
      return { ...world, fields };
    }

    it('delays a request, which then continues by itself', async () => {
      const { report, latest } = await held();

      await report('True');

      expect((await latest())?.phase).toBe('Running');
    });

    it('is started by a user, who does not become the requester', async () => {
      const { setup, latest } = await held();
      setup.advanceSeconds(1);

      await setup.engine.confirmRequest((await latest())!, RITA);

      expect(await latest()).toMatchObject({
        phase: 'Running',
        requestedBy: ADA.ref,
      });
    });

    it.each([CI, ADA])(
      'is not started if $ref repeats the request',
      async actor => {
        const { setup, fields } = await held();

        expect(await request(setup, fields, actor)).toMatchObject({
          outcome: 'existing',
          promotion: { phase: 'Pending' },
        });
      },
    );

    it('does not delay a request that starts at once', async () => {
      const { setup, freight, report, endFreeze } = await waiting();
      await report('False');
      await endFreeze();

      expect(
        (await request(setup, { stage: 'staging', freight })).promotion?.phase,
      ).toBe('Running');
    });

    it('delays a policy too', async () => {
      const { report, endFreeze, latest } = await waiting({
        automatic: ['staging'],
      });
      await report('False');
      await endFreeze();
      expect(await latest()).toBeUndefined();

      await report('True');

      expect((await latest())?.phase).toBe('Running');
    });

    it('stays started if the start has to wait for another promotion', async () => {
      const { setup, latest } = await held();
      const pending = (await latest())!;
      const hotfix = await setup.freight('1.0.1');
      await setup.engine.clearFreight(
        setup.id,
        { freight: hotfix, stage: 'staging', reason: 'It is urgent.' },
        ADA,
      );
      await request(setup, { stage: 'staging', freight: hotfix });
      await setup.engine.confirmRequest(pending, RITA);
      setup.advanceSeconds(60);
      await setup.settle();

      await setup.finish('staging');

      expect(await setup.promotions('staging')).toContainEqual(
        expect.objectContaining({ id: pending.id, phase: 'Running' }),
      );
    });

    it('keeps waiting when a fix replaces it, and lets the policy promote the fix', async () => {
      const { setup, freight, report, endFreeze, latest } = await waiting({
        automatic: ['staging'],
      });
      await request(setup, { stage: 'staging', freight, request: true });
      await report('False');
      await endFreeze();

      const fix = await release(setup, '1.2.0');
      expect(await latest()).toMatchObject({ phase: 'Pending' });
      await report('True');

      const started = await setup.promotions('staging');
      expect(started.filter(it => it.startedAt)).toMatchObject([
        { freight: [fix] },
      ]);
    });

    it('never delays a rollback', async () => {
      const { setup, freight, report, endFreeze, latest } = await waiting();
      const override = { stage: 'staging', ...OVERRIDE };
      const next = await setup.freight('1.2.0');
      await setup.engine.clearFreight(
        setup.id,
        { freight: next, stage: 'staging', reason: 'It is urgent.' },
        ADA,
      );
      for (const id of [freight, next]) {
        await request(setup, { freight: id, ...override });
        await setup.finish('staging');
      }
      await request(setup, {
        stage: 'staging',
        freight,
        rollback: true,
        request: true,
      });

      await report('False');
      await endFreeze();

      expect(await latest()).toMatchObject({
        phase: 'Running',
        freight: [freight],
      });
    });
  },
);
