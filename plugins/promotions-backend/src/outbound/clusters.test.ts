import { entity, outbounds } from './__testUtils__/outbounds';

describe('a grant of clusters', () => {
  const clusters = [
    { cluster: 'eu-*', namespaces: ['shop'] },
    { cluster: 'hub', namespaces: ['argocd'], names: ['shop-*'] },
  ];
  const granting = outbounds([{ name: 'shop', clusters }]);

  it.each([
    ['eu-1', 'shop', undefined, true],
    ['eu-1', 'shop', 'web', true],
    ['eu-1', 'shop2', undefined, false],
    ['hub', 'shop', undefined, false],
    ['hub', 'argocd', 'shop-dev', true],
    ['hub', 'argocd', 'bank', false],
    ['hub', 'argocd', undefined, false],
  ])(
    'covers %s/%s/%s in documents and at run time: %s',
    async (cluster, namespace, name, covered) => {
      const place = { cluster, namespace, name };
      const refusal = granting.reachFor(entity).cluster?.(place);
      expect(refusal === undefined).toBe(covered);
      expect(
        await granting
          .outboundFor(entity)
          .cluster?.(place)
          .catch(error => error.message),
      ).toBe(refusal);
    },
  );

  it('has to name its namespaces', () => {
    expect(() =>
      outbounds([{ name: 'all', clusters: [{ cluster: 'hub' }] }]),
    ).toThrow('namespaces');
  });
});
