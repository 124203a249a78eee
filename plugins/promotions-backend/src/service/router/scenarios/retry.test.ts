import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { ALLOW, createTestApi, DENY } from '@promotions/testkit/api';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { aFreeze } from '@promotions/testkit/engine';
import { expectResponse } from '../__testUtils__/expectResponse';

describeAnyDatabase('retry routes', databases => {
  async function setUp() {
    const api = await createTestApi(await databases.create());
    const { id: freight } = await api.freight('1.0.0');
    const { body } = await api
      .call('post', `/pipelines/${api.id}/promotions`)
      .set('Idempotency-Key', 'first')
      .send({ stage: 'dev', freight, reason: 'Fixes login.' });
    await api.finish(api.id, 'dev', 'Failed');
    const failed: string = body.promotion.id;
    return { ...api, failed, path: `/promotions/${failed}/retry` };
  }

  it('create a retry once, and audit it', async () => {
    const { call, path, failed, state } = await setUp();
    const preview = await call('get', path);
    const retry = () => call('post', path).set('Idempotency-Key', 'second');
    const created = await retry();
    const again = await retry();

    expectResponse(preview, operations.previewRetry, 200);
    expect(preview.body.permitted).toBe(true);
    expectResponse(created, operations.retryPromotion, 201);
    const { promotion } = created.body;
    expect(promotion).toMatchObject({
      retryOf: failed,
      retryStart: preview.body.start,
      reason: 'Fixes login.',
    });
    expectResponse(again, operations.retryPromotion, 200);
    expect(again.body.promotion.id).toBe(promotion.id);
    expect(JSON.stringify(state.audited)).toMatch(
      new RegExp(`retry-promotion.*${failed}.*${promotion.id}`),
    );
  });

  it('refuse a retry that would start although its preview waited', async () => {
    const { call, path, state } = await setUp();
    const windows = [{ to: '2099-01-01T00:00:00Z' }];
    state.configured.freezes = [aFreeze('incident', { windows })];
    expect((await call('get', path)).body.effect).toEqual({ kind: 'wait' });

    state.configured.freezes = [];

    const { body } = await call('post', path)
      .send({ request: true, expect: 'wait' })
      .expect(409);
    expect(body.error.message).toMatch('would now start at once');
    expect((await call('get', path)).body.effect).toEqual({ kind: 'start' });
  });

  it('refuse the idempotency key of another request', async () => {
    const { call, path } = await setUp();
    const response = await call('post', path).set('Idempotency-Key', 'first');
    expect(response.status).toBe(409);
  });

  it.each([
    ['promotions.promotion.create', {}, false],
    ['promotions.gate.override', { override: ['a'], reason: 'Go.' }, true],
  ])('require %s', async (denied, body, permitted) => {
    const { call, path, state } = await setUp();
    state.policy = ({ name }) => (name === denied ? DENY : ALLOW);
    expect((await call('post', path).send(body)).status).toBe(403);
    expect((await call('get', path)).body.permitted).toBe(permitted);
  });
});
