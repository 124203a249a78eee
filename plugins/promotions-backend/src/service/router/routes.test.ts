import { mockCredentials } from '@backstage/backend-test-utils';
import { openApiDocument } from '@promotions/backstage-plugin-promotions-common';
import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import request from 'supertest';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  autoPromotionPolicy,
  createTestApi,
} from '@promotions/testkit/api';
import { upsertSteps } from '../../database/steps/steps';
import { expectResponse } from './__testUtils__/expectResponse';

const artifact = { kind: 'generic', name: 'app', version: '1.0.0' };

describeAnyDatabase('REST API', databases => {
  async function setUp(options?: Parameters<typeof createTestApi>[1]) {
    return createTestApi(await databases.create(), options);
  }

  it('lists and gets pipelines', async () => {
    const { call, id } = await setUp();

    const list = await call('get', '/pipelines');
    const item = await call('get', `/pipelines/${id}`);

    expectResponse(list, operations.listPipelines, 200);
    expectResponse(item, operations.getPipeline, 200);
    expect(list.body.items).toEqual([item.body]);
    expect(item.body).toMatchObject({ id, name: 'podinfo', state: 'Active' });
  });

  it('filters pipelines by entity, case-insensitively, and by state', async () => {
    const { call } = await setUp();
    const count = async (query: string) =>
      (await call('get', `/pipelines?${query}`)).body.items.length;

    expect(await count('entityRef=component:default/podinfo')).toBe(1);
    expect(await count('entityRef=Component:Default/PodInfo')).toBe(1);
    expect(await count('entityRef=component:default/other')).toBe(0);
    expect(await count('state=Broken')).toBe(0);
    expect((await call('get', '/pipelines?entityRef=:')).status).toBe(400);
  });

  it('creates freight once and returns it on a repeated request', async () => {
    const { call, id } = await setUp();
    const body = { artifacts: [artifact], labels: { team: 'a' } };

    const first = await call('post', `/pipelines/${id}/freight`).send(body);
    const again = await call('post', `/pipelines/${id}/freight`).send(body);

    expectResponse(first, operations.createFreight, 201);
    expectResponse(again, operations.createFreight, 200);
    expect(again.body).toEqual(first.body);
    expect(first.body.createdBy).toBe(ADA);
  });

  it('gets freight by ID or alias, and lists it in pages', async () => {
    const { call, id, freight } = await setUp();
    const old = await freight('1.0.0');
    const made = await freight('1.1.0');

    const byId = await call('get', `/pipelines/${id}/freight/${made.id}`);
    const byAlias = await call('get', `/pipelines/${id}/freight/${made.alias}`);
    const first = await call('get', `/pipelines/${id}/freight?limit=1`);
    const rest = await call(
      'get',
      `/pipelines/${id}/freight?limit=1&cursor=${first.body.nextCursor}`,
    );

    expectResponse(byId, operations.getFreight, 200);
    expect(byAlias.body).toEqual(byId.body);
    expectResponse(first, operations.listFreight, 200);
    expect([first, rest].map(({ body }) => body.items[0].id).sort()).toEqual(
      [old.id, made.id].sort(),
    );
    expect(rest.body.nextCursor).toBeUndefined();
    expect((await call('get', `/pipelines/${id}/freight/unknown`)).status).toBe(
      404,
    );
  });

  it('changes an alias unless it is taken', async () => {
    const { call, id, freight } = await setUp();
    const made = await freight('1.0.0');
    const other = await freight('1.1.0');
    const change = (alias: string) =>
      call('patch', `/pipelines/${id}/freight/${made.alias}`).send({ alias });

    expect((await change(other.alias)).status).toBe(409);
    const changed = await change('brave-otter');

    expectResponse(changed, operations.updateFreight, 200);
    expect(changed.body).toMatchObject({ id: made.id, alias: 'brave-otter' });
  });

  it('returns 201 for a new promotion and 200 for a repeated request', async () => {
    const { call, id, freight } = await setUp();
    const made = await freight('1.0.0');
    const body = { stage: 'dev', freight: made.alias, reason: 'Try it.' };

    const created = await call('post', `/pipelines/${id}/promotions`).send(
      body,
    );
    const again = await call('post', `/pipelines/${id}/promotions`).send(body);
    const details = await call(
      'get',
      `/promotions/${created.body.promotion.id}`,
    );
    const list = await call('get', `/pipelines/${id}/promotions?stage=dev`);

    expectResponse(created, operations.createPromotion, 201);
    expectResponse(again, operations.createPromotion, 200);
    expect(again.body).toMatchObject({
      outcome: 'existing',
      promotion: { id: created.body.promotion.id },
    });
    expectResponse(details, operations.getPromotion, 200);
    expect(details.body).toMatchObject({
      requestedBy: ADA,
      reason: 'Try it.',
      permissions: { abort: true },
    });
    expectResponse(list, operations.listPromotions, 200);
    expect(list.body.items).toHaveLength(1);
  });

  it('lists each promotion with its commits and change requests', async () => {
    const { call, id, freight, knex } = await setUp();
    const path = `/pipelines/${id}/promotions`;
    const promote = async (version: string) => {
      const made = await freight(version);
      return (await call('post', path).send({ stage: 'dev', freight: made.id }))
        .body.promotion.id;
    };
    const [local, old, commit] = [...'abc'].map(digit => digit.repeat(40));
    const repository = 'https://git.example.com/config.git';
    const url = 'https://git.example.com/config/pull/4';
    const promoted = await promote('1.0.0');
    await upsertSteps(
      knex,
      { kind: 'promotion', id: promoted },
      [
        { output: { commit: local } },
        {
          output: { commit: old },
          left: [{ revision: old, repository, unchanged: true }],
        },
        { output: { commit }, left: [{ revision: commit, repository }] },
        { output: { number: 4, url } },
        { output: { number: 5, url: 'file:///5' } },
      ].map((step, index) => ({
        index,
        id: `s${index}`,
        uses: 'own',
        state: 'Succeeded',
        attempts: 1,
        consecutiveErrors: 0,
        ...step,
      })),
      knex('promotions').where({ id: promoted }),
    );
    const other = await promote('2.0.0');

    const list = await call('get', path);

    expectResponse(list, operations.listPromotions, 200);
    const [first, second] = [promoted, other].map(wanted =>
      list.body.items.find((item: { id: string }) => item.id === wanted),
    );
    expect(second.made).toBeUndefined();
    expect(first.made).toEqual({
      commits: [{ commit, repository }],
      changeRequests: [{ number: '4', url }],
    });
  });

  it('replays an idempotency key and rejects its reuse for another request', async () => {
    const { call, id, freight } = await setUp();
    const item = await freight('1.0.0');
    const two = await freight('1.1.0');
    const promote = (name: string) =>
      call('post', `/pipelines/${id}/promotions`)
        .set('Idempotency-Key', 'key-1')
        .send({ stage: 'dev', freight: name });

    const created = await promote(item.id);
    await call('post', `/promotions/${created.body.promotion.id}/abort`);
    const again = await promote(item.id);

    expect(again.status).toBe(200);
    expect(again.body.promotion.id).toBe(created.body.promotion.id);
    expect((await promote(two.id)).status).toBe(409);
  });

  it('returns the decision for a dry run and creates nothing', async () => {
    const { call, id, freight } = await setUp();
    const made = await freight('1.0.0');

    const dry = await call('post', `/pipelines/${id}/promotions`).send({
      stage: 'prod',
      freight: made.id,
      dryRun: true,
    });
    const list = await call('get', `/pipelines/${id}/promotions`);

    expectResponse(dry, operations.createPromotion, 200);
    expect(dry.body).toMatchObject({
      outcome: 'dryRun',
      decision: { verdict: 'Blocked' },
      steps: [{ id: 'notice', uses: 'compose-output' }],
    });
    expect(list.body.items).toEqual([]);
  });

  it('returns 409 and the decision for ineligible freight', async () => {
    const { call, id, freight } = await setUp();
    const made = await freight('1.0.0');

    const refused = await call('post', `/pipelines/${id}/promotions`).send({
      stage: 'prod',
      freight: made.id,
    });

    expect(refused.status).toBe(409);
    expect(refused.body).toEqual({
      error: {
        name: 'PromotionRefusedError',
        message: expect.stringMatching(/^1\.0\.0 is not ready for prod\./),
      },
      request: { method: 'POST', url: `/pipelines/${id}/promotions` },
      response: { statusCode: 409 },
      decision: expect.objectContaining({
        stage: 'prod',
        freight: made.id,
        verdict: 'Blocked',
      }),
    });
    expect(() =>
      operations.createPromotion.conflict!.parse(refused.body),
    ).not.toThrow();
  });

  it('aborts a promotion and returns 409 if it has ended', async () => {
    const { call, id, freight, store } = await setUp();
    const first = await freight('1.0.0');
    const second = await freight('1.1.0');
    const promote = async (name: string) =>
      (
        await call('post', `/pipelines/${id}/promotions`).send({
          stage: 'dev',
          freight: name,
        })
      ).body.promotion.id;
    await promote(first.id);
    const queued = await promote(second.id);

    const aborted = await call('post', `/promotions/${queued}/abort`);

    expectResponse(aborted, operations.abortPromotion, 200);
    expect(aborted.body).toMatchObject({
      phase: 'Aborted',
      abortRequestedBy: ADA,
    });
    expect((await store.getPromotion(queued))?.promotion.phase).toBe('Aborted');
    expect((await call('post', `/promotions/${queued}/abort`)).status).toBe(
      409,
    );
  });

  it('returns decisions by stage, by freight or by both', async () => {
    const { call, id, freight } = await setUp();
    const made = await freight('1.0.0');
    await freight('1.1.0');
    const decisions = (query: string) =>
      call('get', `/pipelines/${id}/decisions?${query}`);

    const both = await decisions(`stage=dev&freight=${made.alias}`);

    expectResponse(both, operations.getDecisions, 200);
    expect(both.body.items).toMatchObject([
      { stage: 'dev', freight: made.id, verdict: 'Eligible' },
    ]);
    expect((await decisions(`freight=${made.id}`)).body.items).toHaveLength(3);
    expect((await decisions('stage=dev')).body.items).toHaveLength(2);
    expect((await decisions('')).status).toBe(400);
  });

  it('pages the decisions of a stage only on request', async () => {
    const { call, id, freight } = await setUp();
    const made = await freight('1.0.0');
    await freight('1.1.0');
    await freight('1.2.0');
    const decisions = (query: string) =>
      call('get', `/pipelines/${id}/decisions?stage=dev${query}`);

    const all = await decisions('');
    const first = await decisions('&limit=2');
    const second = await decisions(`&cursor=${first.body.nextCursor}`);

    expectResponse(first, operations.getDecisions, 200);
    expect(first.body.items).toEqual(all.body.items.slice(0, 2));
    expect(second.body).toEqual({ ...all.body, items: [all.body.items[2]] });
    expect(all.body.nextCursor).toBeUndefined();
    expect((await decisions('&cursor=abc')).status).toBe(400);
    expect((await decisions(`&limit=2&freight=${made.id}`)).status).toBe(400);
  });

  it('clears and rejects freight, lifts the rejection, and records a timeline', async () => {
    const { call, id, freight } = await setUp();
    const made = await freight('1.0.0');
    const verdict = async () =>
      (
        await call(
          'get',
          `/pipelines/${id}/decisions?stage=prod&freight=${made.id}`,
        )
      ).body.items[0].verdict;

    const cleared = await call('post', `/pipelines/${id}/clearings`).send({
      stage: 'prod',
      freight: made.alias,
      reason: 'Urgent fix.',
    });
    expectResponse(cleared, operations.clearFreight, 204);
    expect(await verdict()).toBe('Eligible');

    const rejected = await call('post', `/pipelines/${id}/rejections`).send({
      freight: made.id,
      reason: 'It loses orders.',
    });
    expectResponse(rejected, operations.rejectFreight, 204);
    expect(await verdict()).toBe('Blocked');

    const lifted = await call(
      'delete',
      `/pipelines/${id}/rejections?freight=${made.id}`,
    );
    expectResponse(lifted, operations.liftRejection, 204);
    expect(await verdict()).toBe('Eligible');

    const timeline = await call(
      'get',
      `/pipelines/${id}/timeline?freight=${made.alias}`,
    );
    expectResponse(timeline, operations.listTimeline, 200);
    expect(
      timeline.body.items.map((entry: { kind: string }) => entry.kind),
    ).toEqual([
      'freight.rejectionLifted',
      'freight.rejected',
      'freight.cleared',
      'freight.created',
    ]);
  });

  it('lifts a hold set by a manual promotion', async () => {
    const { call, id, freight, pass, state } = await setUp();
    const old = await freight('1.0.0');
    pass(1000);
    await freight('1.1.0');
    state.configured.policies = [autoPromotionPolicy('ours')];
    await call('post', `/pipelines/${id}/promotions`).send({
      stage: 'dev',
      freight: old.id,
    });
    const holds = async () =>
      (await call('get', `/pipelines/${id}/board`)).body.stages[0].holds;
    expect(await holds()).toMatchObject([{ origin: 'app', by: ADA }]);
    const path = `/pipelines/${id}/stages/dev/holds/app`;

    const lifted = await call('delete', path);

    expectResponse(lifted, operations.liftHold, 204);
    expect(await holds()).toEqual([]);
    expect((await call('delete', path)).status).toBe(404);
  });

  it("returns a board with the caller's permissions", async () => {
    const { call, id, freight } = await setUp();
    await freight('1.0.0');

    const board = await call('get', `/pipelines/${id}/board?freightLimit=10`);

    expectResponse(board, operations.getBoard, 200);
    expect(board.body).toMatchObject({
      pipeline: { id },
      permissions: { createFreight: true, refresh: true },
      freightTotal: 1,
    });
    expect(board.body.stages).toHaveLength(3);
  });

  it('refreshes the document', async () => {
    const { call, id, state } = await setUp();

    const refreshed = await call('post', `/pipelines/${id}/refresh`);

    expectResponse(refreshed, operations.refreshPipeline, 200);
    expect(state.refreshed).toEqual([id]);
  });

  it('serves the OpenAPI document, the pipeline schema and its health', async () => {
    const { call } = await setUp();

    const openApi = await call('get', '/openapi.json');
    const schema = await call('get', '/schemas/pipeline.json', null);
    const health = await call('get', '/health', null);

    expect(openApi.body).toEqual(openApiDocument());
    expect(schema.body).toMatchObject({ type: 'object' });
    expect(health.body).toMatchObject({ status: 'ok' });
  });

  it('names every invalid field', async () => {
    const { call, id } = await setUp();

    const response = await call('post', `/pipelines/${id}/freight`).send({
      origin: 1,
      artifacts: [{ kind: 'commit', repository: 'a', commit: 'b' }],
      surprise: true,
    });

    expect(response.status).toBe(400);
    expect(response.body.error.name).toBe('InputError');
    expect(response.body.error.message).toMatch(
      /body\.origin: .*body\.artifacts\[0\]\.commit: .*surprise/,
    );
  });

  it('identifies service callers', async () => {
    const { app, id } = await setUp();

    const created = await request(app)
      .post(`/pipelines/${id}/freight`)
      .set('Authorization', mockCredentials.service.header())
      .send({ artifacts: [artifact] });

    expect(created.body.createdBy).toBe('service:external:test-service');
  });

  it('audits every write, including refused ones', async () => {
    const { call, id, freight, state } = await setUp();
    const made = await freight('1.0.0');

    await call('get', `/pipelines/${id}/board`);
    const { body } = await call('post', `/pipelines/${id}/promotions`).send({
      stage: 'dev',
      freight: made.id,
    });
    await call('post', `/pipelines/${id}/promotions`).send({
      stage: 'prod',
      freight: made.id,
    });

    expect(state.audited).toEqual([
      {
        eventId: 'create-promotion',
        outcome: 'succeeded',
        meta: {
          id,
          stage: 'dev',
          freight: made.id,
          created: body.promotion.id,
        },
      },
      {
        eventId: 'create-promotion',
        outcome: 'PromotionRefusedError',
        meta: { id, stage: 'prod', freight: made.id },
      },
    ]);
  });

  it('audits an invalid write without its content', async () => {
    const { call, id, state } = await setUp();

    const { status } = await call('post', `/pipelines/${id}/promotions`).send({
      stage: ['anything', { at: 'all' }],
    });
    await call('get', `/pipelines/${id}/freight?limit=many`);

    expect(status).toBe(400);
    expect(state.audited).toEqual([
      { eventId: 'create-promotion', outcome: 'InputError', meta: { id } },
    ]);
  });
});
