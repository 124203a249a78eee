import { isPermission } from '@backstage/plugin-permission-common';
import { promotionCreatePermission } from '@promotions/backstage-plugin-promotions-common';
import { ADA, ALLOW, BEN, DENY } from '@promotions/testkit/api';
import { describeSqlite } from '@promotions/testkit/databases';
import * as fc from 'fast-check';
import { ADMIN, EVE, requestWorld } from '../__testUtils__/requestWorld';

type World = Awaited<ReturnType<typeof requestWorld>>;

const ROLLBACK = { freight: '1.0.0', rollback: true, request: true };

const user = fc.constantFrom(ADA, BEN, EVE, ADMIN);
const version = fc.constantFrom('1.0.0', '1.1.0', '1.2.0');
const often = fc.constantFrom(true, true, true, undefined);
const submission = fc.record({
  freight: version,
  rollback: fc.constantFrom(undefined, undefined, true, false),
  request: often,
  requestOverride: often,
  seen: fc.constantFrom(undefined, undefined, ['1.1.0']),
});

/** What can happen between two submissions. A refusal changes nothing. */
const HAPPENINGS: Record<string, (world: World) => Promise<unknown>> = {
  nothing: async () => {},
  freeze: world => world.freeze(true),
  freezeUntil: world => world.freeze(true, '2026-12-24T00:00:00Z'),
  endFreeze: world => world.freeze(false),
  oneApprover: world => world.requireApproval([BEN]),
  twoApprovers: world => world.requireApproval([ADA, BEN], { count: 2 }),
  approve: world => decideFirst(world, 'approve'),
  reject: world => decideFirst(world, 'reject'),
  fail: world => world.health('False'),
  recover: world => world.health('True'),
  decline: world => actOnFirst(world, 'decline', {}),
  withdraw: world => actOnFirst(world, 'withdraw'),
  finish: async ({ api, stage }) =>
    (await stage()).promotion && api.finish(api.id, 'prod'),
};

async function decideFirst({ stage, decide }: World, decision: string) {
  const [first] = (await stage()).queue;
  return decide(first?.freight[0] ?? '1.0.0', decision, BEN);
}

async function actOnFirst({ stage, post }: World, verb: string, body?: object) {
  const [first] = (await stage()).queue;
  return first && post(`/promotions/${first.id}/${verb}`, body, ADMIN);
}

describeSqlite('a dry run', databases => {
  /** Compares the dry run with what the same request then leaves in the database. */
  async function compare({ api, promote }: World, body: object, by: string) {
    const rows = () =>
      api
        .knex('promotions')
        .select('id', 'phase', 'requested_by', 'request', 'message');
    const before = await rows();
    const preview = await promote({ ...body, dryRun: true }, by);
    expect(await rows()).toEqual(before);

    const action = await promote(body, by);

    const after = await rows();
    const { effect, overriders } = preview.body;
    if (preview.status !== 200 || effect.kind === 'refuse') {
      expect([action.body.error.message, after]).toEqual([
        (effect ?? preview.body.error).message,
        before,
      ]);
      return 'refuse';
    }
    const [old, row] = [before, after].map(all =>
      all.find(({ id }) => id === action.body.promotion.id),
    );
    const changedKind = row.phase === 'Running' ? 'start' : 'wait';
    const isSame = JSON.stringify(old) === JSON.stringify(row);
    expect([effect.kind, effect.state, overriders]).toEqual([
      isSame ? 'none' : changedKind,
      JSON.parse(row.request)?.state,
      action.body.overriders,
    ]);
    return effect.kind;
  }

  it('says what the request then does, for any state and user', async () => {
    const seen = new Set<string>();
    const happening = fc.constantFrom(...Object.keys(HAPPENINGS));
    const step = fc.tuple(happening, happening, submission, user);
    await fc.assert(
      fc.property(
        fc.array(step, { minLength: 10, maxLength: 10 }),
        async steps => {
          const world = await requestWorld(await databases.create());
          world.api.state.policy = (permission, ref) =>
            ref === ADMIN && isPermission(permission, promotionCreatePermission)
              ? DENY
              : ALLOW;
          for (const [first, second, body, by] of steps) {
            await HAPPENINGS[first](world);
            await HAPPENINGS[second](world);
            seen.add(await compare(world, body, by));
          }
        },
      ),
      { seed: 66, numRuns: 10, endOnFailure: true },
    );
    expect([...seen].sort()).toEqual(['none', 'refuse', 'start', 'wait']);
  }, 60_000);

  it('lists what then starts, for a policy, a freeze and its end', async () => {
    const seen = new Set<string>();
    const happening = fc.constantFrom(
      ...Object.keys(HAPPENINGS).filter(name => !/freeze/i.test(name)),
    );
    const step = fc.tuple(happening, submission, user);
    const steps = fc.array(step, { minLength: 3, maxLength: 3 });
    await fc.assert(
      fc.property(steps, fc.nat(2), async (all, first) => {
        const world = await requestWorld(await databases.create());
        const { api, post, stage, settle, promote } = world;
        const windows = [{ to: '2099-01-01T00:00:00Z' }];
        const freeze = { name: 'one', reason: 'Incident', windows };
        const { id } = (await post('/freezes', freeze).expect(201)).body;
        const policy = { name: 'all', autoPromotion: true, autoRollback: true };
        const later = {
          ...freeze,
          windows: [{ from: '2098-01-01T00:00:00Z' }],
        };
        const changes = [
          () =>
            [
              post('/fleet/freeze-preview', {
                draft: { fields: later, replaces: id },
              }),
              () => api.call('put', `/freezes/${id}`).send(later).expect(200),
            ] as const,
          () =>
            [
              api.call('get', `/freezes/${id}/end-preview`),
              () => api.call('delete', `/freezes/${id}`).expect(204),
            ] as const,
        ];
        const withPolicy = () =>
          [
            post('/fleet/policy-preview', { draft: { fields: policy } }),
            () => api.call('post', '/policies').send(policy).expect(201),
          ] as const;
        changes.splice(first, 0, withPolicy);
        for (const [index, [name, body, by]] of all.entries()) {
          await HAPPENINGS[name](world);
          await promote(body, by);
          await settle();
          const before = (await stage()).promotion;
          const [preview, save] = changes[index]();
          const { effects } = (await preview.expect(200)).body;

          await save();
          await settle();

          const { promotion } = await stage();
          const kind = promotion?.rollback ? 'rollBack' : 'promote';
          const started = promotion?.id === before?.id ? [] : [{ kind }];
          expect(
            effects.filter((it: { kind: string }) => it.kind !== 'queue'),
          ).toMatchObject(started);
          seen.add(started[0]?.kind ?? 'nothing');
        }
      }),
      { seed: 66, numRuns: 12, endOnFailure: true },
    );
    expect([...seen].sort()).toEqual(['nothing', 'promote', 'rollBack']);
  }, 60_000);

  it('lists every request that the end of a freeze releases', async () => {
    const { api, post, request } = await requestWorld(await databases.create());
    const windows = [{ to: '2099-01-01T00:00:00Z' }];
    const freeze = { name: 'one', reason: 'Incident', windows };
    const { id } = (await post('/freezes', freeze).expect(201)).body;
    await request({ freight: '1.2.0' });
    await request({ freight: '1.1.0' });

    const { body } = await api.call('get', `/freezes/${id}/end-preview`);

    expect(body.effects).toMatchObject([
      { kind: 'promote', versions: ['1.2.0'] },
      { kind: 'queue', versions: ['1.1.0'] },
    ]);
  });

  it('says that a rollback starts now if the user takes over a request', async () => {
    const world = await requestWorld(await databases.create());
    await world.requireApproval([BEN]);
    await world.decide('1.0.0', 'approve', BEN).expect(200);
    await world.request(ROLLBACK, BEN);

    const { body } = await world.promote({ ...ROLLBACK, dryRun: true }, EVE);

    expect(body.effect).toEqual({
      kind: 'start',
      message: 'The rollback starts now.',
    });
    expect(body.decision.verdict).toBe('Eligible');
    expect(body.overriders).toBeUndefined();
  });

  it('reports an unexpected effect, and ignores the idempotency key', async () => {
    const { api, promote } = await requestWorld(await databases.create());
    const key = ['Idempotency-Key', 'one'] as const;
    await promote({ freight: '1.2.0' })
      .set(...key)
      .expect(201);
    await api.finish(api.id, 'prod');

    const { body } = await promote({
      ...ROLLBACK,
      expect: 'wait',
      dryRun: true,
    })
      .set(...key)
      .expect(200);

    expect(body.effect).toEqual({
      kind: 'refuse',
      message: expect.stringContaining('would now start at once'),
    });
  });

  it('binds the request, which fails rather than start unexpectedly', async () => {
    const { promote, stage } = await requestWorld(await databases.create());
    const { body } = await promote({ ...ROLLBACK, expect: 'wait' }).expect(409);
    expect(body.error.message).toMatch('would now start at once');
    expect((await stage()).promotion).toBeUndefined();
  });
});
