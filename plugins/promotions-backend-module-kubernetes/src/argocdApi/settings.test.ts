import { ConfigReader } from '@backstage/config';
import { JsonObject } from '@backstage/types';
import { readInstances } from './settings';

const url = 'https://example.com/argo';

function read(
  entries: JsonObject[],
  instance: JsonObject = {},
  shared: JsonObject = {},
) {
  const instances = [{ name: 'main', url: `${url}/`, ...instance }];
  return readInstances(
    new ConfigReader({
      argocd: { appLocatorMethods: [{ type: 'config', instances }], ...shared },
      promotions: {
        argocd: { instances: entries.map(it => ({ name: 'main', ...it })) },
      },
    }),
  );
}

it("reads with the portal's account, and never writes with it", () => {
  const shared = { username: 'all', password: 'shared' };
  expect(read([{}], { username: 'one', token: '' }, shared)).toMatchObject([
    {
      url,
      cluster: 'main',
      reader: { username: 'one', password: 'shared' },
      writer: undefined,
    },
  ]);
  expect(read([{ token: 'own' }], { token: 'portal' }, shared)).toMatchObject([
    { reader: { token: 'portal' }, writer: { token: 'own' } },
  ]);
});

it('sends only its own token to its own URL', () => {
  expect(read([{ url, token: 'own' }], { token: 'portal' })).toMatchObject([
    { reader: { token: 'own' } },
  ]);
});

it.each<[string, JsonObject[]]>([
  ['is required with `url`', [{ url }]],
  ['without credentials', [{ url: 'https://a:b@example.com', token: 'own' }]],
  ['has no instance other', [{ name: 'other' }]],
  ['a different name and cluster', [{}, { name: 'other', cluster: 'main' }]],
  ['`argocd.oidcConfig` is not supported', [{}]],
])('reports: %s', (message, entries) => {
  expect(() =>
    read(entries, {}, { oidcConfig: { provider: 'azure' } }),
  ).toThrow(message);
});
