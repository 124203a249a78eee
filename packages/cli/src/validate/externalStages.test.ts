import { validateOffline } from './validateOffline';

const withObject = (keys: string) => `apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: orders }
spec:
  image: git.example.com/acme/orders
  promotion:
    strategy: external
    repository: https://git.example.com/acme/gitops.git
    update:
      path: release.yaml
      set: { 'spec.values.images[0].tag': '\${{ freight.version }}' }
    ${keys}
  stages: [{ name: dev }, { name: prod }]
`;

it.each([
  'argocd: { cluster: main, name: orders, prune: true, timeout: 5m }',
  'argocd: { cluster: main, selector: "app=${{ pipeline.name }}" }',
  'flux: { cluster: main, name: "orders-${{ stage.name }}" }',
  'flux: { cluster: main, kind: HelmRelease, name: orders }',
  'flux: { cluster: main, kind: HelmRelease, name: orders, revisionFrom: app-version }',
])('the built-in conditions accept an external stage with %s', keys => {
  expect(validateOffline(withObject(keys))).toEqual({
    errors: [],
    warnings: [],
  });
});

it.each([
  ['argocd: { name: orders }', 'argocd.cluster'],
  ['argocd: { cluster: main }', 'argocd'],
  ['argocd: { cluster: main, name: Not_A_Name }', 'argocd.name'],
  ['flux: { cluster: main, name: orders, kind: Chart }', 'flux.kind'],
  ['flux: { cluster: main, name: orders, namspace: apps }', 'flux.namspace'],
])('reports one error for an external stage with %s', (keys, path) => {
  expect(validateOffline(withObject(keys)).errors).toEqual([
    expect.objectContaining({ path: `spec.promotion.${path}` }),
  ]);
});
