import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  autoPromotionPolicy,
  createTestApi,
} from '@promotions/testkit/api';
import { expectResponse } from '../__testUtils__/expectResponse';

const freeze = {
  name: 'holidays',
  reason: 'Holiday break.',
  stages: ['prod*'],
  windows: [
    { schedule: '0 18 * * 5', duration: '62h', timeZone: 'Europe/Berlin' },
    { from: '2026-12-24T00:00:00Z', to: '2027-01-02T00:00:00+01:00' },
  ],
};

const policy = {
  name: 'careful',
  description: 'Production needs two people.',
  entities: { kind: 'Component' },
  stages: ['prod'],
  labels: { risk: 'high' },
  autoPromotion: false,
  gates: [{ name: 'four-eyes', approval: { count: 2 } }],
};

describeAnyDatabase('administration routes', databases => {
  async function setUp() {
    const api = await createTestApi(await databases.create());
    api.state.configured.policies = [autoPromotionPolicy('ours')];
    return api;
  }

  it('create, update, list and end freezes', async () => {
    const { call, id } = await setUp();

    const made = await call('post', '/freezes').send(freeze);
    expectResponse(made, operations.createFreeze, 201);
    expect(made.body).toMatchObject({
      name: 'holidays',
      source: 'database',
      createdBy: ADA,
      windows: [{ duration: 62 * 3_600_000 }, { from: expect.any(String) }],
    });
    const path = `/freezes/${made.body.id}`;
    const changed = await call('put', path).send({
      ...freeze,
      stages: ['*'],
      windows: [{ from: '2026-01-01T00:00:00Z' }],
    });
    expectResponse(changed, operations.updateFreeze, 200);
    const list = await call('get', '/freezes');
    expectResponse(list, operations.listFreezes, 200);
    expect(list.body.items).toEqual([changed.body]);

    const board = await call('get', `/pipelines/${id}/board`);
    expect(board.body.stages[0].freezes).toMatchObject([{ name: 'holidays' }]);

    expectResponse(await call('delete', path), operations.deleteFreeze, 204);
    expect((await call('delete', path)).status).toBe(404);
    expect((await call('put', path).send(freeze)).status).toBe(404);
  });

  it('create, update and delete policies, and list them after configured ones', async () => {
    const { call } = await setUp();

    const made = await call('post', '/policies').send(policy);
    expectResponse(made, operations.createPolicy, 201);
    expect(made.body.gates).toMatchObject([
      { kind: 'approval', name: 'four-eyes', count: 2 },
    ]);
    const path = `/policies/${made.body.id}`;
    const changed = await call('put', path).send({
      ...policy,
      autoPromotion: undefined,
      position: 7,
    });
    expectResponse(changed, operations.updatePolicy, 200);
    const list = await call('get', '/policies');
    expectResponse(list, operations.listPolicies, 200);
    expect(list.body.items.map((item: any) => item.name)).toEqual([
      'ours',
      'careful',
    ]);
    expectResponse(await call('delete', path), operations.deletePolicy, 204);
    expect((await call('delete', path)).status).toBe(404);
  });

  it('return 409 for changes to configured policies and for duplicate names', async () => {
    const { call } = await setUp();

    expect([
      (await call('delete', '/policies/config:ours')).status,
      (await call('put', '/policies/config:ours').send(policy)).status,
      (await call('post', '/policies').send({ ...policy, name: 'ours' }))
        .status,
    ]).toEqual([409, 409, 409]);
    await call('post', '/policies').send(policy);
    expect((await call('post', '/policies').send(policy)).status).toBe(409);
  });

  it.each<[string, object, string]>([
    ['without a name', { name: undefined }, 'name'],
    ['with a name of 100 kB', { name: 'a'.repeat(100_000) }, 'name'],
    [
      'with no effect',
      { autoPromotion: undefined, gates: [] },
      'autoPromotion',
    ],
    ['with no stages', { stages: [] }, 'stages'],
    ['with an invalid entity predicate', { entities: 'all' }, 'entities'],
    [
      'with an unknown predicate operator',
      { entities: { kind: { $like: 'a' } } },
      'entities',
    ],
    [
      'with an oversized entity predicate',
      { entities: { $any: Array(5_000).fill({ kind: 'a' }) } },
      'entities',
    ],
    [
      'with an unknown gate',
      { gates: [{ name: 'a', magic: true }] },
      'gates[0]',
    ],
    [
      'with a window that never opens',
      {
        gates: [
          {
            name: 'a',
            window: { allow: [{ schedule: '0 0 30 2 *', duration: '1h' }] },
          },
        ],
      },
      'gates[0].window.allow[0].schedule',
    ],
    [
      'with an expression of 100 kB',
      {
        gates: [{ name: 'a', expression: `'${'a'.repeat(100_000)}' == ''` }],
      },
      'gates[0]',
    ],
    ['with an unknown field', { priority: 1 }, 'priority'],
    [
      'with too many gates',
      { gates: Array(51).fill({ name: 'a', wait: '1m' }) },
      'gates',
    ],
    ['with a fractional position', { position: 0.5 }, 'position'],
  ])('reject a policy %s', async (_what, change, place) => {
    const { call } = await setUp();

    const answer = await call('post', '/policies').send({
      ...policy,
      ...change,
    });

    expect([answer.status, answer.body.error.name]).toEqual([
      400,
      'InputError',
    ]);
    expect(answer.body.error.message).toContain(place);
    expect(answer.text.length).toBeLessThan(4_000);
    expect((await call('get', '/policies')).body.items).toHaveLength(1);
  });

  it.each<[string, object, string]>([
    ['without a reason', { reason: ' ' }, 'body.reason'],
    ['without windows', { windows: [] }, 'windows'],
    [
      'with a window that never opens',
      { windows: [{ schedule: '0 0 30 2 *', duration: '1h' }] },
      'windows[0]',
    ],
    [
      'with a window without a duration',
      { windows: [{ schedule: '0 0 * * *' }] },
      'windows[0]',
    ],
    [
      'with a zero-length window',
      { windows: [{ schedule: '0 0 * * *', duration: '0s' }] },
      'windows[0]',
    ],
    [
      'with an unknown time zone',
      {
        windows: [
          { schedule: '0 0 * * *', duration: '1h', timeZone: 'Mars/Base' },
        ],
      },
      'windows[0]',
    ],
    [
      'with a window that ends before it starts',
      {
        windows: [{ from: '2027-01-02T00:00:00Z', to: '2027-01-01T00:00:00Z' }],
      },
      'windows[0]',
    ],
    [
      'with an invalid start time',
      { windows: [{ from: 'some day' }] },
      'windows[0].from',
    ],
    [
      'with both a schedule and a start time in one window',
      {
        windows: [
          {
            schedule: '0 0 * * *',
            duration: '1h',
            from: '2027-01-01T00:00:00Z',
          },
        ],
      },
      'windows[0]',
    ],
  ])('reject a freeze %s', async (_what, change, place) => {
    const { call } = await setUp();

    const answer = await call('post', '/freezes').send({
      ...freeze,
      ...change,
    });

    expect([answer.status, answer.body.error.name]).toEqual([
      400,
      'InputError',
    ]);
    expect(answer.body.error.message).toContain(place);
    expect((await call('get', '/freezes')).body.items).toEqual([]);
  });

  it('report the path of each error', async () => {
    const { call } = await setUp();

    const answer = await call('post', '/policies').send({
      ...policy,
      gates: [
        { name: 'good', wait: '1m' },
        {
          name: 'bad',
          window: { allow: [{ schedule: 'x', duration: '1h' }] },
        },
      ],
    });

    expect(answer.body.error.errors).toEqual([
      expect.objectContaining({
        path: 'gates[1].window.allow[0].schedule',
        message: expect.any(String),
      }),
    ]);
  });

  it('audit enough to repeat a rule, but not the configuration of a check', async () => {
    const { call, state } = await setUp();
    const environments = ['production'];
    const check = {
      uses: 'http',
      with: { url: 'https://change.example.com/?token=s3cret' },
    };
    const wait = { name: 'pause', wait: '1h' };
    const sentFreeze = { ...freeze, title: 'Holidays', environments };
    const sentPolicy = { ...policy, description: 'Careful.', environments };

    await call('post', '/environments').send({ name: 'production' });
    await call('post', '/freezes').send(sentFreeze);
    await call('post', '/policies').send({
      ...sentPolicy,
      gates: [wait, { name: 'calendar', check }],
    });
    await call('post', '/policies').send({
      ...policy,
      gates: [{ name: 'misspelled', chek: check }],
    });

    expect(state.audited.slice(1)).toMatchObject([
      { outcome: 'succeeded', meta: sentFreeze },
      {
        outcome: 'succeeded',
        meta: {
          ...sentPolicy,
          gates: ['pause', 'calendar'],
          gateDefinitions: [
            wait,
            { name: 'calendar', check: { uses: 'http', with: 'hidden' } },
          ],
        },
      },
      { outcome: 'InputError' },
    ]);
    expect(JSON.stringify(state.audited)).not.toContain('s3cret');
  });

  it('audit the scope of a rule and its ID', async () => {
    const { call, state } = await setUp();

    const made = [
      await call('post', '/policies').send(policy),
      await call('post', '/freezes').send(freeze),
    ].map(({ body }) => body.id);
    await call('post', '/freezes').send({ ...freeze, name: 'UPPER' });
    await call('delete', '/freezes/unknown');

    expect(state.audited).toEqual([
      {
        eventId: 'create-policy',
        outcome: 'succeeded',
        meta: {
          name: 'careful',
          description: policy.description,
          entities: { kind: 'Component' },
          stages: ['prod'],
          labels: { risk: 'high' },
          autoPromotion: false,
          gates: ['four-eyes'],
          gateDefinitions: policy.gates,
          created: made[0],
        },
      },
      {
        eventId: 'create-freeze',
        outcome: 'succeeded',
        meta: {
          name: 'holidays',
          reason: 'Holiday break.',
          stages: ['prod*'],
          windows: freeze.windows,
          created: made[1],
        },
      },
      // Invalid input is not recorded.
      { eventId: 'create-freeze', outcome: 'InputError', meta: {} },
      {
        eventId: 'delete-freeze',
        outcome: 'NotFoundError',
        meta: { freezeId: 'unknown' },
      },
    ]);
  });
});
