import { mockCredentials } from '@backstage/backend-test-utils';
import {
  Operation,
  operations,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { createServer, request as httpRequest, Server } from 'node:http';
import { AddressInfo } from 'node:net';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { ADA, DENY } from '@promotions/testkit/api';
import { outcomeOf, publishedApis } from '../__testUtils__/publishedApis';
import {
  addressOf,
  contents,
  validRequest,
} from '../__testUtils__/validRequests';

describeAnyDatabase('published operations', databases => {
  const { setUp, shared } = publishedApis(databases);

  it('match the table of operations', async () => {
    const { described } = await setUp();

    expect(described.map(each => each.operationId).sort()).toEqual(
      Object.values<Operation>(operations)
        .map(operation => operation.id)
        .sort(),
    );
  });

  it('neither read nor write without credentials', async () => {
    const { api, given, described } = await setUp();
    const before = await contents(api);

    for (const { path, method, operationId, security } of described) {
      const { params, query, body } = validRequest(operationId, given);
      const address = addressOf(path, params) + query;
      const response = await api.call(method, address, null).send(body);
      const isPublic = security?.length === 0;
      expect([operationId, response.status]).toEqual([
        operationId,
        isPublic ? 200 : 401,
      ]);
      // An error echoes the request URL.
      expect(response.text.replace(query, '')).not.toMatch(
        /podinfo|1\.0\.0|user:default/,
      );
    }

    expect(await contents(api)).toEqual(before);
  });

  it('neither read nor write under a policy that denies everything', async () => {
    const { api, given, described } = await setUp();
    const before = await contents(api);
    api.state.policy = () => DENY;

    const outcomes: Record<string, number> = {
      getMatrix: 200,
      getFleetChoices: 200,
      getCalendar: 200,
      getDeliveryMetrics: 200,
      listDeployments: 200,
      listPipelines: 200,
      findVersions: 200,
      findCommits: 200,
      planBulk: 200,
      listInbox: 200,
      listTrains: 200,
      listPermissions: 200,
    };
    for (const { path, method, operationId, tags } of described.filter(
      // The OpenAPI document contains no pipeline data.
      ({ security, operationId: id }) => !security && id !== 'getOpenApi',
    )) {
      const { params, query, body } = validRequest(operationId, given);
      const address = addressOf(path, params) + query;
      const response = await api.call(method, address).send(body);
      expect([operationId, response.status]).toEqual([
        operationId,
        outcomes[operationId] ?? (tags[0] === 'administration' ? 403 : 404),
      ]);
      expect(response.text).not.toMatch(/podinfo|1\.0\.0/);
    }

    expect(await contents(api)).toEqual(before);
  });

  it('reject repeated, nested and invalid query parameters', async () => {
    const { api } = await setUp();

    for (const query of [
      'limit=1&limit=2',
      'limit[]=1',
      'limit[a]=1',
      'cursor[__proto__]=1',
      'entityRef[]=a',
      'unknown=1',
      'limit=1.5',
      'limit=0',
      'limit=101',
      'limit=',
    ]) {
      const response = await api.call('get', `/pipelines?${query}`);
      expect([query, response.status]).toEqual([query, 400]);
    }
  });

  const bodies: Array<[string, string]> = [
    ['nothing', ''],
    ['null', 'null'],
    ['a list', '[]'],
    ['a number', '1'],
    ['text', '"a"'],
    ['invalid JSON', '{'],
    ['a prototype', '{"__proto__":{"stage":"dev","freight":"a"}}'],
    [
      'a nested prototype',
      '{"artifacts":[{"kind":"generic","version":"1"}],"metadata":{"a":{"__proto__":{"x":1}}}}',
    ],
    [
      'a nested null character',
      '{"artifacts":[{"kind":"generic","version":"1"}],"metadata":{"a":["\\u0000"]}}',
    ],
    [
      'a lone surrogate as a key',
      '{"artifacts":[{"kind":"generic","version":"1"}],"metadata":{"\\ud800":1}}',
    ],
    [
      'wrong types',
      '{"stage":{},"freight":[],"reason":1,"dryRun":"yes","artifacts":{},"alias":null}',
    ],
    ['deeply nested arrays', `${'['.repeat(50_000)}${']'.repeat(50_000)}`],
    [
      'deeply nested metadata',
      `{"artifacts":[{"kind":"generic","version":"1"}],"metadata":${'{"a":'.repeat(
        5_000,
      )}1${'}'.repeat(5_000)}}`,
    ],
    ['1 MiB', `{"a":"${'a'.repeat(1024 * 1024)}"}`],
    [
      'a text of 200 KB',
      `{"freight":"a","stage":"dev","reason":"${'a'.repeat(200_000)}"}`,
    ],
  ];

  it.each(bodies)('reject a body of %s and write nothing', async (_, body) => {
    const { api, given, described } = await shared();
    const before = await contents(api);

    for (const { path, method, operationId } of described.filter(
      ({ requestBody, operationId: called }) =>
        // An empty body is valid for a hold and for a scope preview.
        requestBody &&
        !(
          ['setHold', 'previewFreeze', 'previewPolicy'].includes(called) &&
          body === ''
        ),
    )) {
      const { params } = validRequest(operationId, given);
      const response = await api
        .call(method, addressOf(path, params))
        .set('Content-Type', 'application/json')
        .send(body);
      expect([operationId, outcomeOf(response.status)]).toEqual([
        operationId,
        'refused',
      ]);
      expect(response.text.length).toBeLessThan(5_000);
    }

    expect(await contents(api)).toEqual(before);
  });

  it('reject hostile headers', async () => {
    const { api, given } = await setUp();
    const server: Server = createServer(api.app).listen(0);
    const { port } = server.address() as AddressInfo;
    const send = (headers: Record<string, string>) =>
      new Promise<number>((resolve, reject) => {
        httpRequest(
          {
            port,
            method: 'POST',
            path: `/pipelines/${given.id}/promotions`,
            headers: {
              authorization: mockCredentials.user.header(ADA),
              'content-type': 'application/json',
              ...headers,
            },
          },
          response => {
            response.resume();
            resolve(response.statusCode!);
          },
        )
          .on('error', reject)
          .end(JSON.stringify({ stage: 'dev', freight: given.freight }));
      });

    try {
      expect(await send({ 'idempotency-key': 'a'.repeat(256) })).toBe(400);
      expect(await send({ 'idempotency-key': 'a b' })).toBe(400);
      expect(await send({ 'idempotency-key': '\u00e9' })).toBe(400);
      expect(await send({ 'content-type': 'text/plain' })).toBe(400);
      expect(
        await send({ 'content-type': 'application/json; charset=latin1' }),
      ).toBe(415);
      expect(await send({ authorization: 'Bearer nonsense' })).toBe(401);
    } finally {
      server.close();
    }
  });
});
