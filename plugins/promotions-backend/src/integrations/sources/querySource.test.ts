import { mockServices } from '@backstage/backend-test-utils';
import { ConditionSource } from '@promotions/backstage-plugin-promotions-node';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { AddressInfo } from 'node:net';
import { z } from 'zod';
import { entity, outbounds } from '../../outbound/__testUtils__/outbounds';
import { httpConditionSource } from '../../execution/sources/http/http';
import { querySource } from './querySource';

const SECRET = 'k7`Qz-very-long-and-secret';
const server = createServer((_, response) => response.end(`Bad: ${SECRET}`));
const logger = mockServices.logger.mock();
let url: string;

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/app`;
});
afterAll(() => server.close().closeAllConnections());

function ask(probe: ConditionSource['probe'], config?: object) {
  const credentials = { username: 'bot', password: SECRET };
  const { outboundFor, secretsFor } = outbounds([
    {
      name: 'all',
      repositories: [{ url, credentials, allowLoopback: true }],
      hosts: [{ host: new URL(url).host, allowLoopback: true }],
    },
  ]);
  const source = { uses: 'own', description: '', schema: z.unknown(), probe };
  const pipeline = { id: 'p', name: 'app', entityRef: 'component:default/app' };
  const requester = { pipeline, entity, reachedBy: { pipeline, stages: [] } };
  return querySource(
    { source: () => source, outboundFor, secretsFor, logger },
    { uses: 'own', config, timeout: 60_000, requester },
  );
}

describe('credential masking in a condition source', () => {
  it('masks the report and the log, even in truncated text', async () => {
    const long = 'x'.repeat(1990);
    const asked = await ask(async context => {
      await context.outbound.repository(url);
      context.logger.info(SECRET);
      return {
        status: 'False',
        reason: SECRET,
        message: long + SECRET,
        url: `${url}?t=${encodeURIComponent(SECRET)}`,
      };
    });
    expect(asked).toEqual({
      report: {
        status: 'False',
        reason: '***',
        message: `${long}***`,
        url: `${url}?t=***`,
      },
    });
    expect(logger.info).toHaveBeenCalledWith('***', undefined);
  });

  it('masks the error', async () => {
    const asked = await ask(async ({ outbound }) => {
      await outbound.repository(url);
      throw new Error('Refused', { cause: new Error(SECRET) });
    });
    expect(asked).toEqual({ error: 'Refused: ***' });
  });

  it.each([
    { Authorization: `Bearer ${SECRET}` },
    { authorization: `Basic ${btoa(`bot:${SECRET}`)}` },
    { 'Private-Token': SECRET },
  ])('masks a response that echoes %j', async headers => {
    expect(
      await ask(httpConditionSource.probe, { url, headers }),
    ).toMatchObject({ report: { response: { body: 'Bad: ***' } } });
  });
});

it('does not mask the values of other headers', async () => {
  const headers = { 'X-Project-Key': SECRET };
  expect(await ask(httpConditionSource.probe, { url, headers })).toMatchObject({
    report: { response: { body: `Bad: ${SECRET}` } },
  });
});

it.each([
  ['keeps a word that is a prefix of a secret', SECRET.slice(0, 10), SECRET],
  ['masks a long prefix of a secret', SECRET, '***'],
])('masking of the response for gates %s', async (_, beginning, shown) => {
  const headers = { 'X-Api-Key': `${beginning}.key` };
  expect(await ask(httpConditionSource.probe, { url, headers })).toMatchObject({
    report: { response: { body: `Bad: ${shown}` } },
  });
});
