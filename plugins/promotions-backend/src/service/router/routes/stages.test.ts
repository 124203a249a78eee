import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { ADA, createTestApi } from '@promotions/testkit/api';
import { expectResponse } from '../__testUtils__/expectResponse';

describeAnyDatabase('stage routes', databases => {
  async function setUp() {
    const api = await createTestApi(await databases.create());
    const at = (path: string) => `/pipelines/${api.id}/stages/${path}`;
    return {
      ...api,
      at,
      report: (body: object, stage = 'dev', type = 'Healthy') =>
        api.call('put', at(`${stage}/conditions/${type}`)).send(body),
    };
  }

  it('set and lift a hold', async () => {
    const { call, at } = await setUp();

    const held = await call('put', at('dev/holds/app')).send({
      reason: 'Investigating.',
    });

    expectResponse(held, operations.setHold, 200);
    expect(held.body).toMatchObject({
      stage: 'dev',
      origin: 'app',
      by: ADA,
      reason: 'Investigating.',
    });
    // The reason is optional, so the body is too.
    expect((await call('put', at('dev/holds/app'))).status).toBe(200);
    expect((await call('delete', at('dev/holds/app'))).status).toBe(204);
    expect((await call('delete', at('dev/holds/app'))).status).toBe(404);
  });

  it('reject a hold for an unknown origin or stage, or with an invalid body', async () => {
    const { call, at } = await setUp();

    expect((await call('put', at('dev/holds/other'))).status).toBe(400);
    expect((await call('put', at('moon/holds/app'))).status).toBe(404);
    expect((await call('delete', at('moon/holds/app'))).status).toBe(404);
    expect(
      (await call('put', at('dev/holds/app')).send({ why: 1 })).status,
    ).toBe(400);
  });

  it('accept condition reports and list their transitions', async () => {
    const { call, at, report, pass } = await setUp();

    const first = await report({ status: 'True', message: 'All is well.' });
    pass(60_000);
    await report({ status: 'False', reason: 'Down', ttl: '10m' });
    await report({ status: 'False', reason: 'Down', ttl: '10m' });

    expectResponse(first, operations.reportCondition, 200);
    expect(first.body).toMatchObject({
      type: 'Healthy',
      stage: 'dev',
      status: 'True',
      message: 'All is well.',
    });
    const path = at('dev/conditions/Healthy/transitions');
    const page = await call('get', `${path}?limit=1`);
    expectResponse(page, operations.listConditionTransitions, 200);
    expect(page.body.items).toMatchObject([
      { from: 'True', to: 'False', reason: 'Down' },
    ]);
    const rest = await call('get', `${path}?cursor=${page.body.nextCursor}`);
    expect(rest.body.items.map((each: any) => each.to)).toEqual(['True']);
    expect((await call('get', `${path}?target=dev`)).body.items).toEqual([]);
    expect(
      (await call('get', at('moon/conditions/A/transitions'))).status,
    ).toBe(404);
  });

  it('list transitions of per-origin conditions, which cannot be reported', async () => {
    const { call, at, report } = await setUp();

    const path = at('dev/conditions/RolledBack:app/transitions');
    expect((await call('get', path)).body).toEqual({ items: [] });
    const other = at('dev/conditions/RolledBack:/transitions');
    expect((await call('get', other)).status).toBe(400);
    const reported = await report({ status: 'True' }, 'dev', 'RolledBack:app');
    expect(reported.status).toBe(400);
  });

  it.each<[string, object, string]>([
    ['without a status', {}, 'body.status'],
    ['with a multi-line status', { status: 'a\nb' }, 'body.status'],
    ['with a status of 100 kB', { status: 'a'.repeat(100_000) }, 'body.status'],
    [
      'with a message of 100 kB',
      { message: 'a'.repeat(100_000) },
      'body.message',
    ],
    ['with a data URL', { url: 'data:text/html,hello' }, 'body.url'],
    ['with a zero TTL', { ttl: '0s' }, 'body.ttl'],
    ['with an invalid TTL', { ttl: 'soon' }, 'body.ttl'],
    ['with a TTL of 100 kB', { ttl: `${'1'.repeat(100_000)}h` }, 'body.ttl'],
    ['with a numeric TTL', { ttl: 10 }, 'body.ttl'],
    ['for an unknown target', { target: 'moon' }, 'target'],
    ['for unknown freight', { freight: 'gone' }, 'freight'],
  ])('reject a condition %s', async (_what, body, field) => {
    const { report, store, id } = await setUp();
    const before = await store.readSnapshot(id);

    const answer = await report(
      'status' in body || Object.keys(body).length === 0
        ? body
        : { status: 'True', ...body },
    );

    expect([answer.status, answer.body.error.name]).toEqual([
      400,
      'InputError',
    ]);
    expect(answer.body.error.message).toContain(`${field}: `);
    expect((await store.readSnapshot(id))?.conditions).toEqual(
      before?.conditions,
    );
  });

  it('reject reserved and invalid condition types', async () => {
    const { report } = await setUp();

    for (const type of [
      'Deployed',
      'Verified',
      'Drifted',
      '1st',
      'a'.repeat(64),
    ]) {
      const { status } = await report({ status: 'True' }, 'dev', type);
      expect([type, status]).toEqual([type, 400]);
    }
    expect((await report({ status: 'True' }, 'moon')).status).toBe(404);
  });
});
