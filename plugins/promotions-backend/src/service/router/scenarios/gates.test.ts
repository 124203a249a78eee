import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  openApprovalGate,
  BEN,
  createTestApi,
  declared,
} from '@promotions/testkit/api';
import { expectResponse } from '../__testUtils__/expectResponse';

const HOUR = 3_600_000;

describeAnyDatabase('gate API', databases => {
  async function setUp() {
    const api = await createTestApi(await databases.create(), {
      pipeline: {
        name: 'podinfo',
        origins: [{ name: 'app', subscriptions: [], creation: 'Automatic' }],
        stages: [
          declared(
            'dev',
            [],
            [
              openApprovalGate('release', {
                count: 2,
                preventSelfApproval: true,
              }),
              { kind: 'lock', name: 'alone', lock: 'db' },
            ],
          ),
          { ...declared('prod', ['dev']), freight: [] },
        ],
      },
    });
    const made = await api.freight('1.0.0');
    const at = (path: string) => `/pipelines/${api.id}${path}`;
    return {
      ...api,
      at,
      made,
      approve: (user: string, body: object = {}) =>
        api.call('post', at('/approvals'), user).send({
          stage: 'dev',
          freight: made.alias,
          gate: 'release',
          decision: 'approve',
          ...body,
        }),
      override: (body: object = {}) =>
        api.call('post', at('/overrides')).send({
          stage: 'dev',
          freight: made.id,
          gates: ['release'],
          reason: 'Urgent fix.',
          expiresAt: new Date(api.state.now.getTime() + HOUR).toISOString(),
          ...body,
        }),
      kinds: async () =>
        (await api.store.listTimeline(api.id, { limit: 50 })).items.map(
          ({ kind }) => kind,
        ),
    };
  }

  it('keeps a request pending until it is approved, then starts it', async () => {
    const { call, at, made, approve } = await setUp();
    const wanted = { stage: 'dev', freight: made.id };

    const refused = await call('post', at('/promotions')).send(wanted);
    const pending = await call('post', at('/promotions')).send({
      ...wanted,
      request: true,
    });
    expect([refused.status, refused.body.decision.verdict]).toEqual([
      409,
      'Waiting',
    ]);
    expectResponse(pending, operations.createPromotion, 201);
    expect(pending.body.promotion).toMatchObject({ phase: 'Pending' });

    const inbox = await call('get', '/inbox', BEN);
    expectResponse(inbox, operations.listInbox, 200);
    expect(inbox.body.items).toMatchObject([
      {
        stage: 'dev',
        freight: { id: made.id },
        promotion: { id: pending.body.promotion.id, requestedBy: ADA },
        gates: ['release'],
      },
    ]);

    const first = await approve(BEN, { comment: 'Looks good.' });
    expectResponse(first, operations.approve, 200);
    expect(first.body).toMatchObject({ verdict: 'Waiting' });
    expect((await call('get', '/inbox', BEN)).body.items).toEqual([]);
    // Requesters cannot approve their own request.
    expect((await approve(ADA)).status).toBe(403);
    const second = await approve('user:default/rita');
    expect(second.body).toMatchObject({ verdict: 'Eligible' });
    const { body } = await call(
      'get',
      `/promotions/${pending.body.promotion.id}`,
    );
    expect(body).toMatchObject({ phase: 'Running' });
  });

  it('counts a repeated approval once and withdraws it', async () => {
    const { call, at, made, approve, kinds } = await setUp();

    await approve(BEN);
    const again = await approve(BEN);
    expect(again.body.requirements.at(-2).approval).toMatchObject({
      missing: 1,
    });
    expect(
      (await kinds()).filter(kind => kind === 'gate.approved'),
    ).toHaveLength(1);
    const path = at(`/approvals?stage=dev&freight=${made.alias}&gate=release`);
    const taken = await call('delete', path, BEN);
    expectResponse(taken, operations.withdrawApproval, 200);
    expect(taken.body.requirements.at(-2).approval).toMatchObject({
      missing: 2,
      approvals: [],
    });
    expect((await call('delete', path, BEN)).status).toBe(404);
  });

  it.each<[string, object, number]>([
    ['an unknown gate', { gate: 'other' }, 400],
    ['a gate that is not an approval gate', { gate: 'alone' }, 400],
    ['unknown freight', { freight: 'gone' }, 400],
    ['freight that the stage no longer accepts', { stage: 'prod' }, 400],
    ['an unknown stage', { stage: 'moon' }, 400],
    ['an invalid decision', { decision: 'maybe' }, 400],
    ['an alias of 100 kB', { freight: 'a'.repeat(100_000) }, 400],
    ['a gate of 100 kB', { gate: 'a'.repeat(100_000) }, 400],
    ['a comment of 100 kB', { comment: 'a'.repeat(100_000) }, 400],
    ['an unknown field', { by: ADA }, 400],
  ])('rejects an approval with %s', async (_what, body, status) => {
    const { approve, kinds } = await setUp();
    const before = await kinds();

    const answer = await approve(BEN, body);

    expect(answer.status).toBe(status);
    expect(answer.body.error.message).toContain(
      Object.keys(body)[0].replace('stage', ''),
    );
    expect(answer.text.length).toBeLessThan(2_000);
    expect(await kinds()).toEqual(before);
  });

  it('overrides gates temporarily and revokes the override', async () => {
    const { call, at, override, made } = await setUp();
    const decision = async () =>
      (await call('get', at(`/decisions?stage=dev&freight=${made.id}`))).body
        .items[0];

    const created = await override();
    expectResponse(created, operations.overrideGates, 201);
    expect(await decision()).toMatchObject({ verdict: 'Eligible' });
    // Repeating the request returns the existing override.
    expect((await override()).body).toEqual(created.body);

    const path = at(`/overrides/${created.body[0].id}`);
    expectResponse(await call('delete', path), operations.revokeOverride, 204);
    expect(await decision()).toMatchObject({ verdict: 'Waiting' });
    expect((await call('delete', path)).status).toBe(404);
  });

  it.each<[string, object, string]>([
    ['without gates', { gates: [] }, 'body.gates'],
    ['of an unknown gate', { gates: ['other'] }, 'gates[0]'],
    ['of the upstream', { gates: ['release', 'upstream'] }, 'gates[1]'],
    ['of a rejection', { gates: ['rejected'] }, 'gates[0]'],
    ['without a reason', { reason: '  ' }, 'body.reason'],
    [
      'that has already expired',
      { expiresAt: '2020-01-01T00:00:00Z' },
      'expiresAt',
    ],
    ['that lasts too long', { expiresAt: '9999-12-31T00:00:00Z' }, 'expiresAt'],
    ['with an invalid expiry', { expiresAt: 'some day' }, 'body.expiresAt'],
    [
      'with an oversized expiry',
      { expiresAt: `2026-12-01T12:00:00.${'0'.repeat(100_000)}Z` },
      'body.expiresAt',
    ],
    ['of too many gates', { gates: Array(51).fill('release') }, 'body.gates'],
  ])(
    'rejects an override %s, and names the field',
    async (_what, body, field) => {
      const { override, kinds } = await setUp();
      const before = await kinds();

      const answer = await override(body);

      expect([answer.status, answer.body.error.name]).toEqual([
        400,
        'InputError',
      ]);
      expect(answer.body.error.message).toContain(`${field}: `);
      expect(await kinds()).toEqual(before);
    },
  );

  it('withdraws a clearing', async () => {
    const { call, at, made } = await setUp();
    const wanted = { stage: 'dev', freight: made.id };
    await call('post', at('/clearings')).send(wanted);
    const path = at(`/clearings?${new URLSearchParams(wanted)}`);

    expectResponse(
      await call('delete', path),
      operations.withdrawClearing,
      204,
    );
    expect((await call('delete', path)).status).toBe(404);
  });

  it('audits the details of approvals and overrides', async () => {
    const { approve, override, state, made, id } = await setUp();

    await approve(BEN, { decision: 'reject', comment: 'No.' });
    await override({ expiresAt: '2026-12-01T13:00:00.000Z' });

    expect(state.audited).toEqual([
      {
        eventId: 'approve',
        outcome: 'succeeded',
        meta: {
          id,
          stage: 'dev',
          freight: made.alias,
          gate: 'release',
          decision: 'reject',
          comment: 'No.',
        },
      },
      {
        eventId: 'override-gates',
        outcome: 'succeeded',
        meta: {
          id,
          stage: 'dev',
          freight: made.id,
          gates: ['release'],
          reason: 'Urgent fix.',
          expiresAt: '2026-12-01T13:00:00.000Z',
        },
      },
    ]);
  });
});
