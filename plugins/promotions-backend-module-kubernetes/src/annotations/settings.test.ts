import { ConfigReader } from '@backstage/config';
import { JsonObject } from '@backstage/types';
import { readAnnotationSettings } from './settings';

const read = (annotations?: JsonObject) =>
  readAnnotationSettings(
    new ConfigReader({
      promotions: { argocd: { instances: [{ name: 'main' }], annotations } },
    }),
  );

it('is off by default', () => {
  expect(read()).toBeUndefined();
});

it.each<[JsonObject, RegExp]>([
  [{ instances: ['mian'] }, /instances\[0\].*promotions.argocd.instances/],
  [{ projects: undefined }, /annotations.projects.*or be \['\*'\]/],
  [{ entities: { 'spec.tier': 'a' } }, /cannot select by spec.tier/],
  [{ stages: [{ name: 'Dev' }] }, /stages\[0\].name.*lowercase/],
])('refuses %j', (change, error) => {
  expect(() =>
    read({ instances: ['main'], projects: ['*'], ...change }),
  ).toThrow(error);
});
