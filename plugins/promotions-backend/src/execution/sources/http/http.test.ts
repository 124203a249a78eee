import { mockServices } from '@backstage/backend-test-utils';
import { outboundTo } from '@promotions/testkit/engine';
import { freight } from '@promotions/testkit/fixtures';
import { TestResponse, TestServer } from '@promotions/testkit/net';
import { httpConditionSource } from './http';

let server: TestServer;
let answer: TestResponse | undefined;

beforeAll(async () => {
  server = await TestServer.start(() => answer);
});

afterAll(() => server.stop());

async function probe(
  config: object,
  given?: TestResponse,
  signal = AbortSignal.timeout(5_000),
) {
  answer = given;
  return httpConditionSource.probe({
    config: httpConditionSource.schema.parse({
      url: `${server.url}/healthz`,
      ...config,
    }),
    pipeline: { id: '1', name: 'a', entityRef: 'component:default/a' },
    entity: {},
    freight: [
      freight(1, {
        artifacts: [{ kind: 'generic', name: 'app', version: '2.0.0-rc.1' }],
      }),
    ],
    logger: mockServices.logger.mock(),
    signal,
    outbound: outboundTo(server.host),
  });
}

describe('http condition source', () => {
  it('keeps every digit of a number', async () => {
    const body = '{"build": 1357924680135792469, "count": 2}';
    expect(await probe({}, { body })).toMatchObject({
      response: { body: { build: '1357924680135792469', count: 2 } },
    });
  });

  it('is True for an expected status', async () => {
    expect(await probe({}, { status: 204 })).toEqual({
      status: 'True',
      reason: 'AsExpected',
      message: 'The check returned 204.',
      url: `${server.url}/healthz`,
      response: { status: 204, headers: expect.anything(), body: '' },
    });
    expect(await probe({ expect: [418] }, { status: 418 })).toMatchObject({
      status: 'True',
    });
  });

  it('is False for an unexpected status', async () => {
    expect(await probe({}, { status: 503 })).toEqual({
      status: 'False',
      reason: 'UnexpectedStatus',
      message: 'The check returned 503 (Service Unavailable) instead of 2xx.',
      url: `${server.url}/healthz`,
      response: expect.objectContaining({ status: 503 }),
    });
  });

  it('evaluates an expression over the body', async () => {
    const config = { expression: 'response.body.ready == true' };
    const body = (ready: boolean) => JSON.stringify({ ready });
    expect(await probe(config, { body: body(true) })).toMatchObject({
      status: 'True',
    });
    expect(await probe(config, { body: body(false) })).toMatchObject({
      status: 'False',
      reason: 'ExpressionFalse',
      message:
        'The check responded that "ready" is false. Expected: "ready" is true.',
    });
  });

  it('compares the body with the desired version, and shows both', async () => {
    const config = { expression: 'response.body.version == freight.version' };
    const running = (version: string) =>
      probe(config, { body: JSON.stringify({ version }) });
    expect(await running('2.0.0-rc.1')).toMatchObject({ status: 'True' });
    expect(await running('1.9.0+4f2a9c1')).toMatchObject({
      status: 'False',
      message:
        'The check responded that "version" is "1.9.0+4f2a9c1"; freight.version is "2.0.0-rc.1".',
    });
    expect((await running('http://10.0.0.1/')).message).toBe(
      'The check responded with 200 (OK); freight.version is "2.0.0-rc.1".',
    );
  });

  it.each(['freight.verison == ""', 'secrets.token == ""'])(
    'rejects the expression %s',
    expression =>
      expect(probe({ expression })).rejects.toThrow(/Unknown (field|variable)/),
  );

  it('lets the expression decide for any status unless expect is set', async () => {
    const config = { expression: 'response.status >= 500' };
    expect(await probe(config, { status: 503 })).toMatchObject({
      status: 'True',
    });
    expect(
      await probe({ ...config, expect: 200 }, { status: 503 }),
    ).toMatchObject({ status: 'False' });
  });

  it('returns the response without credential headers', async () => {
    const { response } = await probe(
      {},
      {
        status: 409,
        headers: {
          'content-type': 'application/json',
          etag: '"1"',
          'set-cookie': 'sid=1',
          'www-authenticate': 'Basic realm="x"',
          'x-api-key': '1',
          'x-csrf-token': '1',
          'x-amz-security-token': '1',
        },
        body: '{"open":false}',
      },
    );
    expect(response).toMatchObject({
      status: 409,
      headers: { 'content-type': 'application/json', etag: '"1"' },
      body: { open: false },
    });
    expect(JSON.stringify(response)).not.toMatch(/cookie|realm|api-key|token/);
  });

  it('sends the configured method and headers', async () => {
    server.recorded.length = 0;
    await probe({ method: 'HEAD', headers: { 'x-probe': '1' } }, {});
    expect(server.recorded).toMatchObject([
      { method: 'HEAD', path: '/healthz', headers: { 'x-probe': '1' } },
    ]);
  });

  it('throws if the check cannot be evaluated', async () => {
    await expect(
      probe({}, undefined, AbortSignal.timeout(50)),
    ).rejects.toThrow();
    const notGranted = server.url.replace('127.0.0.1', 'localhost');
    await expect(probe({ url: notGranted })).rejects.toThrow(
      /may not reach the host/,
    );
    await expect(
      probe({ expression: 'response.body' }, { body: 'x' }),
    ).rejects.toThrow(/must return a boolean/);
  });

  it('declares the URL that it needs', () => {
    const config = httpConditionSource.schema.parse({ url: 'https://a.b/c' });
    expect(httpConditionSource.needs?.(config)).toEqual({
      urls: ['https://a.b/c'],
    });
  });
});
