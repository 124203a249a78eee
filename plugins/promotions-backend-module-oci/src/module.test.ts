import { createHmac } from 'node:crypto';
import { createRegistryFixture, SECRET } from './__testUtils__/RegistryFixture';

const fixture = createRegistryFixture({ registry: false });

describe('a webhook', () => {
  const body = '{ "repository": "acme/other" }';
  const signed = (text: string) =>
    createHmac('sha256', SECRET).update(text).digest('hex');
  const send = async (headers: object, query = '', sent = body) =>
    (
      await fetch(`${fixture.api}/registries/webhook${query}`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', ...headers },
        body: sent,
      })
    ).status;

  it.each([
    [{ authorization: SECRET }, '', 200],
    [{ authorization: `Basic ${btoa(`any:${SECRET}`)}` }, '', 200],
    [{ 'x-hub-signature-256': `sha256=${signed(body)}` }, '', 200],
    [{ 'x-jfrog-event-auth': signed(body) }, '', 200],
    [{ 'x-jfrog-event-auth': SECRET }, '', 200],
    [{ authorization: 'Bearer of-google' }, `?token=${SECRET}`, 200],
    [{}, '', 401],
    [{ authorization: 'Bearer wrong' }, '?token[a]=b', 401],
    [{ 'x-hub-signature-256': `sha256=${signed('{}')}` }, '', 401],
  ])('with %j%s gets %d', async (headers, query, status) => {
    expect(await send(headers, query)).toBe(status);
  });

  it('must be JSON', async () => {
    expect(await send({ authorization: SECRET }, '', 'payload=1')).toBe(400);
  });
});
