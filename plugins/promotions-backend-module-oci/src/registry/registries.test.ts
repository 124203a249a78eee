import { challenge } from '../__testUtils__/RegistryProxy';
import { createRegistryFixture } from '../__testUtils__/RegistryFixture';

const fixture = createRegistryFixture({ registry: false });
const { proxy, ungranted } = fixture;
const subscribe = (path = 'acme/app') => fixture.subscribe('image', path);

it('reaches no repository, token service or local storage without a grant', async () => {
  await expect(subscribe('others/app')()).rejects.toThrow(
    'may not reach the repository',
  );
  expect(proxy.requests).toEqual([]);
  proxy.intercept = () => challenge(`Bearer realm="${ungranted.url}/token"`);
  await expect(subscribe()()).rejects.toThrow('may not reach the host');
  proxy.intercept = () => ({
    status: 307,
    headers: { location: ungranted.url },
  });
  await expect(subscribe()()).rejects.toThrow('The registry redirects there');
  expect(ungranted.requests).toEqual([]);
});
