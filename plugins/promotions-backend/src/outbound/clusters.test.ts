import { entity, outbounds } from './__testUtils__/outbounds';
import { touchesCluster } from './clusters';

describe('a cluster grant', () => {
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

  it('allows a selector in the namespace, without implying ownership', () => {
    const place = { cluster: 'hub', namespace: 'argocd', selector: 'a=b' };
    const refusal = granting.reachFor(entity).cluster!;
    expect(refusal(place)).toBeUndefined();
    expect(refusal({ ...place, namespace: 'other' })).toBeDefined();
    expect(refusal({ ...place, name: 'bank' })).toBeDefined();
    expect(touchesCluster(clusters[1], place)).toBe(false);
    expect(touchesCluster({ cluster: 'hub' }, place)).toBe(true);
  });

  it('requires namespaces', () => {
    expect(() =>
      outbounds([{ name: 'all', clusters: [{ cluster: 'hub' }] }]),
    ).toThrow('namespaces');
  });
});
