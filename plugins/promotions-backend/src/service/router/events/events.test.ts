import * as fc from 'fast-check';
import { createHmac } from 'node:crypto';
import request from 'supertest';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { component, createTestApi } from '@promotions/testkit/api';

const PATH = '/events/deployments';

function sign(body: string | Buffer, secret: string, algorithm = 'sha256') {
  return `${algorithm}=${createHmac(algorithm, secret)
    .update(body)
    .digest('hex')}`;
}

describeAnyDatabase('a deployment event', databases => {
  async function setUp(options: Parameters<typeof createTestApi>[1] = {}) {
    const api = await createTestApi(await databases.create(), {
      senders: { cluster: ['present', 'next'], other: ['others'] },
      ...options,
    });
    const freight = await api.freight('1.0.0');
    const event = {
      id: 'e1',
      at: api.state.now.toISOString(),
      entityRef: 'component:default/podinfo',
      stage: 'dev',
      target: 'dev',
      revision: '1.0.0',
      phase: 'Succeeded',
    };
    const post = (headers: Record<string, string>, body: string | Buffer) =>
      request(api.app)
        .post(PATH)
        .set({ 'Content-Type': 'application/json', ...headers })
        .send(body);
    /** Sends a correctly signed event with the given changes. */
    const send = (
      change: object = {},
      sender = 'cluster',
      secret = 'present',
    ) => {
      const body = JSON.stringify({ ...event, ...change });
      return post(
        {
          'X-Promotions-Sender': sender,
          'X-Signature': sign(body, secret),
        },
        body,
      );
    };
    /** Returns the target after all due work has run. */
    const targetOf = async () => {
      await api.settle();
      return (await api.store.readSnapshot(api.id))?.targets.find(
        target => target.target === 'dev',
      );
    };
    return { ...api, made: freight, event, post, send, targetOf };
  }

  it('is accepted if signed, and appears in its stage', async () => {
    const { send, targetOf, made } = await setUp();

    const response = await send();

    expect(response.status).toBe(202);
    expect(response.body).toEqual({ message: expect.any(String) });
    expect(await targetOf()).toMatchObject({
      revision: '1.0.0',
      phase: 'Succeeded',
      freight: made.id,
      sender: 'cluster',
    });
  });

  it('can be signed with either secret and with longer hashes', async () => {
    const { event, post, send } = await setUp();
    const body = JSON.stringify({ ...event, id: 'e3' });

    expect((await send({ id: 'e1' }, 'cluster', 'present')).status).toBe(202);
    expect((await send({ id: 'e2' }, 'cluster', 'next')).status).toBe(202);
    for (const algorithm of ['sha384', 'sha512']) {
      const response = await post(
        {
          'X-Promotions-Sender': 'cluster',
          'X-Signature': sign(body, 'present', algorithm),
        },
        body,
      );
      expect(response.status).toBe(202);
    }
  });

  it('changes nothing if it is a duplicate or arrives out of order', async () => {
    const { send, targetOf, state, store, id } = await setUp();
    await send();
    const before = await targetOf();
    const { revision } = (await store.getPipeline(id))!;

    expect((await send()).status).toBe(202);
    expect((await store.getPipeline(id))!.revision).toBe(revision);

    const earlier = new Date(state.now.getTime() - 60_000).toISOString();
    const late = await send({ id: 'e0', at: earlier, phase: 'Failed' });
    expect(late.status).toBe(202);
    expect(await targetOf()).toEqual(before);
  });

  it('is verified against the exact bytes of the body', async () => {
    const { event, post, targetOf } = await setUp();
    const signed = JSON.stringify(event);
    const sent = JSON.stringify(event, null, 1);

    const changed = await post(
      {
        'X-Promotions-Sender': 'cluster',
        'X-Signature': sign(signed, 'present'),
      },
      sent,
    );
    const exact = await post(
      {
        'X-Promotions-Sender': 'cluster',
        'X-Signature': sign(sent, 'present'),
        'Content-Type': 'text/plain',
      },
      sent,
    );

    expect([changed.status, exact.status]).toEqual([401, 202]);
    expect(await targetOf()).toBeDefined();
  });

  it.each<[string, Record<string, string>]>([
    ['no signature', { 'X-Promotions-Sender': 'cluster' }],
    ['no sender', { 'X-Signature': 'right' }],
    [
      'an unknown sender',
      { 'X-Promotions-Sender': 'nobody', 'X-Signature': 'right' },
    ],
    [
      'a sender called __proto__',
      { 'X-Promotions-Sender': '__proto__', 'X-Signature': 'right' },
    ],
    [
      "another sender's signature",
      { 'X-Promotions-Sender': 'other', 'X-Signature': 'right' },
    ],
    [
      'an empty signature',
      { 'X-Promotions-Sender': 'cluster', 'X-Signature': '' },
    ],
    [
      'a signature that is too short',
      { 'X-Promotions-Sender': 'cluster', 'X-Signature': 'sha256=00' },
    ],
    ['a user token instead', { Authorization: 'Bearer mock-user-token' }],
  ])('is rejected with %s and has no effect', async (_, headers) => {
    const { event, post, targetOf } = await setUp();
    const body = JSON.stringify(event);
    const right = sign(body, 'present');
    const given = Object.fromEntries(
      Object.entries(headers).map(([name, value]) => [
        name,
        value === 'right' ? right : value,
      ]),
    );

    const response = await post(given, body);

    expect(response.status).toBe(401);
    expect(response.body.error.message).toContain(
      'Missing or invalid signature',
    );
    expect(await targetOf()).toBeUndefined();
  });

  it('is rejected if `at` is more than five minutes from now', async () => {
    const { send, state } = await setUp();
    const at = (seconds: number) =>
      new Date(state.now.getTime() + seconds * 1000).toISOString();

    expect((await send({ id: 'a', at: at(-301) })).status).toBe(401);
    expect((await send({ id: 'b', at: at(301) })).status).toBe(401);
    expect((await send({ id: 'c', at: at(-300) })).status).toBe(202);
    expect((await send({ id: 'd', at: at(300) })).status).toBe(202);
  });

  it('reveals nothing about the pipeline to an unauthorized sender', async () => {
    const { send, state, id, declare } = await setUp();
    await declare('another', component('podinfo'));
    state.granted.delete('cluster');

    const answers = await Promise.all(
      [
        { pipeline: id },
        { pipeline: id, stage: 'moon' },
        { pipeline: id, stage: 'prod', target: 'moon' },
        { pipeline: id, revision: '' },
        { pipeline: id, id: 'e2', revision: 'unknown' },
        // Ambiguous pipeline, which only an authorized sender would learn.
        {},
      ].map(change => send(change)),
    );

    for (const { status, body } of answers) {
      expect([status, body.error]).toEqual([403, answers[0].body.error]);
    }
    expect(answers[0].text).not.toMatch(/podinfo/);
  });

  it('returns 403 if the sender may not report on the entity', async () => {
    const { send, state, targetOf } = await setUp();
    state.granted.delete('cluster');

    const response = await send();

    expect(response.status).toBe(403);
    expect(await targetOf()).toBeUndefined();
  });

  it.each([
    ['unknown entity', { entityRef: 'component:default/other' }],
    ['unknown pipeline name', { pipeline: 'other' }],
    ['unknown pipeline ID', { entityRef: undefined, pipeline: 'unknown' }],
  ])('returns 404: %s', async (_, change) => {
    const { send } = await setUp();

    expect((await send(change)).status).toBe(404);
  });

  it('finds its pipeline by entity and name, or by ID', async () => {
    const { send, id } = await setUp();

    for (const change of [
      { pipeline: 'podinfo' },
      { pipeline: id },
      { entityRef: undefined, pipeline: id },
      { entityRef: 'Component:Default/PodInfo' },
    ]) {
      expect((await send(change)).status).toBe(202);
    }
  });

  it('must name the pipeline if the entity has several', async () => {
    const { send, declare } = await setUp();
    await declare('second', component('podinfo'));

    expect((await send()).status).toBe(422);
    expect((await send({ pipeline: 'second' })).status).toBe(202);
  });

  it('returns 404 for an archived pipeline', async () => {
    const { send, store, state } = await setUp();
    await store.archivePipelines('component:default/podinfo', [], state.now);

    expect((await send()).status).toBe(404);
  });

  it.each([
    ['no revision', { revision: undefined }],
    ['an empty revision', { revision: '' }],
    ['an unknown stage', { stage: 'Production EU' }],
    ['an unknown target', { target: 'moon' }],
    ['a stage called __proto__', { stage: '__proto__' }],
    ['a target called constructor', { target: 'constructor' }],
  ])('returns 422 for %s', async (_, change) => {
    const { send } = await setUp();

    const response = await send(change);

    expect(response.status).toBe(422);
    expect(response.body.error).toMatchObject({
      name: 'EventRefusedError',
      message: expect.stringMatching(/\w/),
    });
  });

  it.each([
    ['an unknown phase', { phase: 'Rolling' }],
    ['an unknown key', { cluster: 'eu' }],
    ['an invalid entity reference', { entityRef: '::' }],
    ['no pipeline', { entityRef: undefined }],
    ['a null character', { id: 'a\u0000b' }],
    ['a lone surrogate', { message: '\ud800' }],
    ['a path as the pipeline', { pipeline: '../../x' }],
    ['a script as the URL', { url: 'data:text/html,alert(1)' }],
  ])('returns 400 for %s', async (_, change) => {
    const { send } = await setUp();

    const response = await send(change);

    expect(response.status).toBe(400);
    expect(response.body.error.name).toBe('InputError');
  });

  it.each([
    ['nothing', Buffer.alloc(0)],
    ['invalid JSON', Buffer.from('{')],
    ['null', Buffer.from('null')],
    ['invalid UTF-8', Buffer.from([0x22, 0xff, 0xfe, 0x22])],
    ['an object with __proto__', Buffer.from('{"__proto__":{"id":"e1"}}')],
    ['too deeply nested', Buffer.from('['.repeat(30_000) + ']'.repeat(30_000))],
  ])('returns 400 if the body is %s', async (_, body) => {
    const { post } = await setUp();

    const response = await post(
      {
        'X-Promotions-Sender': 'cluster',
        'X-Signature': sign(body, 'present'),
        // Makes the test client send the bytes unchanged.
        'Content-Type': 'application/octet-stream',
      },
      body,
    );

    expect(response.status).toBe(400);
  });

  it('never causes a server error for any body or headers', async () => {
    const { post, event } = await setUp({
      senders: {
        cluster: ['present'],
        flux: { secrets: ['present'], format: 'flux' },
        argocd: { secrets: ['present'], format: 'argocd' },
      },
    });
    const near = fc
      .record(
        Object.fromEntries(
          [...Object.keys(event), 'entityRef', 'metadata', '__proto__x'].map(
            key => [
              key,
              fc.oneof(
                fc.constant((event as Record<string, unknown>)[key]),
                fc.jsonValue(),
                fc.string({ unit: 'binary' }),
              ),
            ],
          ),
        ),
        { requiredKeys: [] },
      )
      .map(value => Buffer.from(JSON.stringify(value)));
    const body = fc.oneof(
      near,
      fc.json().map(text => Buffer.from(text)),
      fc.uint8Array({ maxLength: 200 }).map(bytes => Buffer.from(bytes)),
    );
    await fc.assert(
      fc.property(
        body,
        fc.constantFrom('cluster', 'flux', 'argocd'),
        // Avoid JSON, which the test client would serialize again.
        fc.constantFrom(
          'application/octet-stream',
          'text/xml',
          'x/y; charset=utf-16',
        ),
        async (bytes, sender, type) => {
          const { status } = await post(
            {
              'X-Promotions-Sender': sender,
              'X-Signature': sign(bytes, 'present'),
              'Content-Type': type,
            },
            bytes,
          );
          expect([202, 400, 401, 404, 422]).toContain(status);
        },
      ),
      { seed: 1, numRuns: 60 },
    );
  });

  it('is rejected if it is larger than 64 KiB or compressed', async () => {
    const { post, event } = await setUp();
    const body = JSON.stringify({ ...event, message: 'a'.repeat(64 * 1024) });
    const headers = {
      'X-Promotions-Sender': 'cluster',
      'X-Signature': sign(body, 'present'),
    };

    const large = await post(headers, body);
    const packed = await post({ ...headers, 'Content-Encoding': 'gzip' }, 'x');

    expect([large.status, packed.status]).toEqual([413, 415]);
  });

  it('is rate limited per sender, with Retry-After', async () => {
    const { send, pass } = await setUp({
      eventLimits: { perSender: { perSecond: 1, burst: 2 } },
    });

    expect((await send({ id: 'a' })).status).toBe(202);
    expect((await send({ id: 'b' })).status).toBe(202);
    const refused = await send({ id: 'c' });
    expect(refused.status).toBe(429);
    expect(refused.get('Retry-After')).toBe('1');
    expect((await send({ id: 'd' }, 'other', 'others')).status).toBe(202);

    pass(1000);
    expect((await send({ id: 'c' })).status).toBe(202);
  });

  it("is not blocked by invalid signatures sent in the sender's name", async () => {
    const { post, send, pass, state } = await setUp({
      eventLimits: { perSender: { perSecond: 1, burst: 2 } },
    });
    const wrong = async (number: number) =>
      (
        await post(
          {
            'X-Promotions-Sender': 'cluster',
            'X-Signature': `sha256=${'0'.repeat(64)}`,
            'X-Forwarded-For': `10.0.0.${number}`,
            Forwarded: `for=10.0.0.${number}`,
          },
          '{}',
        )
      ).status;

    const statuses = [];
    for (let number = 0; number < 35; number++) {
      statuses.push(await wrong(number));
    }

    expect(statuses.slice(0, 30)).toEqual(Array(30).fill(401));
    expect(statuses.slice(30)).toEqual(Array(5).fill(429));
    expect(state.audited).toHaveLength(30);
    expect((await send()).status).toBe(202);
    pass(1000);
    expect(await wrong(1)).toBe(401);
  });

  it('is audited with its sender', async () => {
    const { send, state } = await setUp();

    await send();
    await send({ id: 'e2', stage: 'moon' });

    expect(state.audited).toEqual([
      {
        eventId: 'receive-deployment-event',
        outcome: 'succeeded',
        meta: { sender: 'cluster', id: 'e1', stage: 'dev', target: 'dev' },
      },
      {
        eventId: 'receive-deployment-event',
        outcome: 'EventRefusedError',
        meta: { sender: 'cluster', id: 'e2', stage: 'moon', target: 'dev' },
      },
    ]);
  });
});
