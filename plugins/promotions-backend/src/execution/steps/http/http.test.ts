import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { outboundTo } from '@promotions/testkit/engine';
import { TestResponse, TestServer } from '@promotions/testkit/net';
import { httpRunner } from './http';

let server: TestServer;
let responses: TestResponse[] = [];

beforeAll(async () => {
  server = await TestServer.start(() => responses.shift() ?? {});
});

afterAll(() => server.stop());

beforeEach(() => {
  server.recorded.length = 0;
});

/** Runs the step against the given responses. */
async function run(config: object, ...given: TestResponse[]) {
  responses = [...given];
  const context = createMockStepContext<unknown>({
    config: httpRunner.schema.config.parse({
      url: `${server.url}/deployments?token=x`,
      ...config,
    }),
    outbound: outboundTo(server.host),
    idempotencyKey: '01PROMOTION/notify',
  });
  return httpRunner.run(context);
}

const json = (body: unknown, status = 200): TestResponse => ({
  status,
  headers: { 'content-type': 'application/json; charset=utf-8' },
  body: JSON.stringify(body),
});

describe('http', () => {
  it.each(['1357924680135792469', '1357924680135792400', '42'])(
    'keeps every digit of the ID %s',
    async id => {
      const outputs = {
        id: 'response.body.id',
        text: 'string(response.body.id)',
      };
      const { output } = await run({ outputs }, { body: `{"id": ${id}}` });
      expect(`${output?.id} ${output?.text}`).toBe(`${id} ${id}`);
    },
  );

  it.each<[string, unknown]>([
    ['rate', '0.12345678901234567'],
    ['rate < 0.2 && 0 < rate && rate != 0', true],
    ['rate == 0.12345678901234567', true],
    ['id in [1357924680135792469]', true],
    ['id in [1357924680135792468]', false],
    ['id + id', '13579246801357924691357924680135792469'],
    ['third > 1e-3 && rate < third', true],
    ['int(rate * 100) + int(third)', 12],
    ['int((rate + third) / -rate)', -3],
    ['id > 1357924680135792468 && id == 1357924680135792469', true],
    ['id == 1357924680135792468', false],
    ['int(id / 1000000000)', 1357924680],
    ["'job-' + id", 'job-1357924680135792469'],
    ["third == '0.33333333333333333334'", false],
    ['short == 12', false],
  ])('computes %s with long numbers', async (expression, expected) => {
    const body = `{"id": 1357924680135792469, "rate": 0.12345678901234567, "third": 0.33333333333333333333, "short": "12"}`;
    const result = expression.replace(
      /\b(id|rate|third|short)\b/g,
      'response.body.$1',
    );
    const { output } = await run({ outputs: { result } }, { body });
    expect(output?.result).toBe(expected);
  });

  it('encodes query parameters and appends them to those of the URL', async () => {
    await run({
      query: { 'a b': 'x&y=1+2#é', n: 1.5, 'match[]': ['up', true] },
    });
    expect(server.recorded[0].path).toBe(
      '/deployments?token=x&a%20b=x%26y%3D1%2B2%23%C3%A9&n=1.5&match%5B%5D=up&match%5B%5D=true',
    );
  });

  it('sends the request with a stable idempotency key', async () => {
    const config = {
      method: 'POST',
      headers: { 'x-team': 'payments' },
      json: { version: '1.2.3', list: [1, null] },
    };
    await run(config);
    await run({
      method: 'PUT',
      body: 'plain',
      headers: { 'Idempotency-Key': 'mine' },
    });
    expect(server.recorded).toMatchObject([
      {
        method: 'POST',
        path: '/deployments?token=x',
        headers: {
          'content-type': 'application/json',
          'idempotency-key': '01PROMOTION/notify',
          'x-team': 'payments',
        },
        body: '{"version":"1.2.3","list":[1,null]}',
      },
      { method: 'PUT', headers: { 'idempotency-key': 'mine' }, body: 'plain' },
    ]);
  });

  it('propagates its trace unless a traceparent header is set', async () => {
    const trace = {
      traceparent: `00-${'a'.repeat(32)}-${'b'.repeat(16)}-01`,
      tracestate: 'vendor=1',
    };
    const send = (headers: Record<string, string>) =>
      httpRunner.run(
        createMockStepContext<unknown>({
          config: httpRunner.schema.config.parse({ url: server.url, headers }),
          outbound: outboundTo(server.host),
          trace,
        }),
      );
    await send({});
    await send({ Traceparent: `00-${'c'.repeat(32)}-${'d'.repeat(16)}-00` });
    await run({});
    const [own, other, none] = server.recorded.map(({ headers }) => headers);
    expect(own).toMatchObject(trace);
    expect(other.traceparent).toContain('c'.repeat(32));
    expect(other).not.toHaveProperty('tracestate');
    expect(none).not.toHaveProperty('traceparent');
  });

  it.each([
    [{}, 204, 'Succeeded'],
    [{}, 300, 'Failed'],
    [{}, 500, 'Failed'],
    [{ expect: 404 }, 404, 'Succeeded'],
    [{ expect: [200, 404] }, 404, 'Succeeded'],
    [{ expect: [200, 404] }, 201, 'Failed'],
  ])('with %j and status %d is %s', async (config, status, expected) => {
    expect(await run(config, { status })).toMatchObject({ status: expected });
  });

  it('reports the status without the URL', async () => {
    const result = await run({ expect: [200, 202] }, { status: 503 });
    expect(result.message).toBe(
      'The server returned 503 (Service Unavailable) instead of 200 (OK) or 202 (Accepted).',
    );
  });

  it('returns its outputs and the status', async () => {
    const outputs = {
      id: 'response.body.items[0].id',
      etag: 'response.headers.etag',
      all: 'response.body.items',
    };
    const answer = json({ items: [{ id: 7 }] }, 201);
    answer.headers!.etag = 'abc';
    expect(await run({ outputs }, answer)).toEqual({
      status: 'Succeeded',
      message: 'The server returned 201.',
      output: { status: 201, id: 7, etag: 'abc', all: [{ id: 7 }] },
    });
  });

  it('lets the expressions decide regardless of the status', async () => {
    const config = {
      successExpression: "response.body.state == 'done'",
      failureExpression: "response.body.state == 'broken'",
      every: '3s',
    };
    expect(await run(config, json({ state: 'done' }, 500))).toMatchObject({
      status: 'Succeeded',
    });
    expect(await run(config, json({ state: 'broken' }))).toMatchObject({
      status: 'Failed',
      terminal: true,
      message: 'The server responded that "state" is "broken".',
    });
    expect(
      await run(
        { ...config, failureExpression: 'response.body.failed' },
        json({ failed: true }),
      ),
    ).toMatchObject({ message: 'The server reported "failed".' });
    expect(await run(config, json({ state: 'going on' }))).toMatchObject({
      status: 'Running',
      retryAfterMs: 3000,
      message:
        'The server responded that "state" is "going on". Waiting until "state" is "done".',
    });
  });

  it.each([
    [
      'response.body.passed',
      { passed: false },
      'that "passed" is false. Expected: "passed" is true.',
    ],
    [
      '!response.body.open',
      { open: true },
      'that "open" is true. Expected: "open" is false.',
    ],
    [
      'response.body.errors.rate < 0.1',
      { errors: { rate: 0.25 } },
      'that "errors.rate" is 0.25. Expected: "errors.rate" is less than 0.1.',
    ],
    [
      "response.status == 201 && response.body.v == '1.2.0'",
      { v: '1.1.0' },
      'that the status is 200 and "v" is "1.1.0". Expected: the status is 201 and "v" is "1.2.0".',
    ],
    [
      'has(response.body.id)',
      {},
      'that "id" is missing. Expected: another value of "id".',
    ],
    [
      'response.body.a && response.body.b || false',
      { a: true, b: false },
      'that "a" is true and "b" is false. Expected: another value of "a" or "b".',
    ],
    [
      "response.body.at == 'db.internal'",
      { at: '10.0.0.7' },
      'with 200 (OK). Expected: another value of "at".',
    ],
    [
      "response.body.token == 'abc'",
      { token: 'xyz' },
      'with 200 (OK). Expected: another value of "token".',
    ],
    [
      "response.body.say == 'ok'",
      { say: '`no`' },
      'with 200 (OK). Expected: "say" is "ok".',
    ],
  ])('explains why %s is false', async (successExpression, body, expected) => {
    const { message } = await run({ successExpression }, json(body));
    expect(message).toBe(`The server responded ${expected}`);
  });

  describe('with a Prometheus query', () => {
    const RESULT = 'response.body.data.result';
    const VALUE = `double(${RESULT}[0].value[1])`;
    const sample = (...values: string[]) =>
      json({ data: { result: values.map(it => ({ value: [1.7e9, it] })) } });

    it.each([
      [`${VALUE} >= 0.95`, ['0.5'], '0.5', 'at least 0.95'],
      [`${VALUE} >= 0.95`, ['NaN'], 'NaN', 'at least 0.95'],
      [`${VALUE} >= 0.95`, [], 'missing', 'at least 0.95'],
      [`${VALUE} > 0.0 && ${VALUE} < 2.0`, ['+Inf'], 'Infinity', 'less than 2'],
      [`!(${VALUE} > 0.1)`, ['0.3'], '0.3', 'at most 0.1'],
    ])(
      'names the value and the limit of %s for %j',
      async (check, values, actual, limit) => {
        const successExpression = `size(${RESULT}) > 0 && ${check}`;
        const { message } = await run({ successExpression }, sample(...values));
        expect(message).toBe(
          `The server responded that the value is ${actual}. Expected: the value is ${limit}.`,
        );
      },
    );

    it('names both for a failure expression', async () => {
      const { message } = await run(
        { failureExpression: `${VALUE} > 0.1` },
        sample('0.3'),
      );
      expect(message).toBe(
        'The server responded that the value is 0.3, and the step fails if the value is greater than 0.1.',
      );
    });

    it('does not blame a limit that is met', async () => {
      const successExpression = `size(${RESULT}) == 1 && ${VALUE} >= 0.95`;
      const { message } = await run({ successExpression }, sample('1', '1'));
      expect(message).not.toContain('0.95');
    });
  });

  describe('while polling', () => {
    const config = {
      successExpression: "response.body.state == 'done'",
      failureExpression: "response.body.state == 'broken'",
    };
    const html = {
      headers: { 'content-type': 'text/html' },
      body: '<h1>Down</h1>',
    };

    it.each<[TestResponse, string, number]>([
      [{ ...html, status: 502 }, '502 (Bad Gateway)', 10_000],
      [json({ state: 'unknown' }, 503), '503 (Service Unavailable)', 10_000],
      [
        { status: 429, headers: { 'retry-after': '60' } },
        '429 (Too Many Requests)',
        60_000,
      ],
      [
        { status: 403, headers: { 'x-ratelimit-remaining': '0' } },
        '403 (Forbidden)',
        10_000,
      ],
      [html, '200 (OK) with an HTML page', 10_000],
    ])('survives %j', async (response, cause, retryAfterMs) => {
      for (const more of [{}, { expect: 200 }]) {
        expect(await run({ ...config, ...more }, response)).toMatchObject({
          status: 'Running',
          message: `The server returned ${cause}. Polling continues.`,
          retryAfterMs,
        });
      }
    });

    it('survives a refused connection', async () => {
      const stopped = await TestServer.start(() => ({}));
      const { url, host } = stopped;
      await stopped.stop();
      const context = createMockStepContext<unknown>({
        config: httpRunner.schema.config.parse({ ...config, url }),
        outbound: outboundTo(host),
      });
      expect(await httpRunner.run(context)).toMatchObject({
        status: 'Running',
        message: expect.stringMatching(/refused.*Polling continues/i),
      });
    });

    /** Polls a server that returns 503. */
    function pollOutage(more: object, context: object) {
      responses = [json({ state: 'unknown' }, 503)];
      return httpRunner.run({
        ...createMockStepContext<unknown>({
          config: httpRunner.schema.config.parse({
            url: server.url,
            ...config,
            ...more,
          }),
          outbound: outboundTo(server.host),
        }),
        ...context,
      });
    }
    const longOutage = { lastOutput: { failingSince: '2000-01-01T00:00:00Z' } };

    it('waits through a long outage if the expressions say so', async () => {
      expect(await pollOutage({}, longOutage)).toMatchObject({
        status: 'Running',
        message: expect.stringContaining('503'),
      });
    });

    it('leaves a long outage to the error threshold', async () => {
      expect(await pollOutage({ expect: 200 }, longOutage)).toEqual({
        status: 'Failed',
        message: expect.stringMatching(/^Polling failed for 10m.*503/),
      });
    });

    it('fails a task at the first unexpected status', async () => {
      expect(await pollOutage({ expect: 200 }, { task: {} })).toMatchObject({
        status: 'Failed',
      });
    });

    it.each([
      [200, { jobFailed: true }],
      [401, undefined],
      [502, undefined],
    ])('reports a failure with status %i as %j', async (status, output) => {
      const result = await run(config, json({ state: 'broken' }, status));
      expect([result.status, result.output]).toEqual(['Failed', output]);
    });

    it('names a permanent error', async () => {
      expect(await run(config, { ...html, status: 404 })).toEqual({
        status: 'Errored',
        message: 'The server returned 404 (Not Found).',
      });
    });
  });

  it('decides without polling if only one expression is set', async () => {
    const success = { successExpression: 'response.status == 200' };
    const failure = { failureExpression: 'response.status == 500' };
    expect(await run(success, { status: 201 })).toMatchObject({
      status: 'Failed',
    });
    expect(await run(failure, { status: 204 })).toMatchObject({
      status: 'Succeeded',
    });
    expect(await run(failure, { status: 502 })).toMatchObject({
      status: 'Failed',
    });
    expect(
      await run({ ...failure, expect: 404 }, { status: 404 }),
    ).toMatchObject({
      status: 'Succeeded',
    });
    expect(
      await run({ ...failure, expect: 200 }, { status: 404 }),
    ).toMatchObject({
      status: 'Failed',
    });
  });

  it('throws if an expression cannot be evaluated', async () => {
    await expect(
      run({ successExpression: 'response.body.state' }, json({ state: 1 })),
    ).rejects.toThrow('must return a boolean, but returned 1');
    await expect(
      run({ outputs: { a: 'response.body.nothing' } }, json({})),
    ).rejects.toThrow('`has(response.body.nothing)`');
  });

  it('names the guard that keeps polling a job without a state', async () => {
    const guard = 'has(response.body.jobs[0].state)';
    const poll = (first: string) =>
      run(
        {
          successExpression: `${first} && response.body.jobs[0].state == 'ok'`,
          failureExpression: `${first} && response.body.jobs[0].state == 'bad'`,
        },
        json({ jobs: [{}] }),
      );
    await expect(poll('true')).rejects.toThrow(guard);
    expect(await poll(guard)).toMatchObject({ status: 'Running' });
  });

  it('parses a JSON body and keeps others as text', async () => {
    const outputs = { body: 'response.body' };
    const bodyOf = async (answer: TestResponse) =>
      (await run({ outputs }, answer)).output?.body;
    expect(await bodyOf({ body: '{"a":1}' })).toEqual({ a: 1 });
    expect(await bodyOf({ body: '{a' })).toBe('{a');
    expect(await bodyOf({ body: 'true' })).toBe('true');
    expect(await bodyOf(json(true))).toBe(true);
  });

  it('rejects a host that is not granted', async () => {
    await expect(run({ url: 'http://127.0.0.1:1/' })).rejects.toThrow(
      /may not reach the host 127\.0\.0\.1:1/,
    );
    expect(
      httpRunner.needs?.(
        httpRunner.schema.config.parse({ url: 'https://a.b' }),
      ),
    ).toEqual({ urls: ['https://a.b'] });
  });

  it.each([
    [{ url: 'ftp://a' }, /starts with https/],
    [{ url: 'https://a', method: 'CONNECT' }, /Invalid option/],
    [{ url: 'https://a', body: 'a', json: 1 }, /mutually exclusive/],
    [{ url: 'https://a', successExpression: 'a(' }, /./],
    [{ url: 'https://a', outputs: { a: 'freight.alias' } }, /'freight'/],
    [{ url: 'https://a', outputs: { status: '1' } }, /always available/],
    [{ url: 'https://a', timeout: '10' }, /is not a duration/],
    [{ url: 'https://a', timeout: '600h' }, /from 1s to 1d/],
    [{ url: 'https://a', every: '0s' }, /from 1s to 1d/],
    [{ url: 'https://a', expect: [] }, /./],
    [{ url: 'https://a', exect: 200 }, /exect/],
  ])('rejects %j', (config, message) => {
    const parsed = httpRunner.schema.config.safeParse(config);
    expect(parsed.success).toBe(false);
    expect(parsed.error?.message).toMatch(message);
  });
});
