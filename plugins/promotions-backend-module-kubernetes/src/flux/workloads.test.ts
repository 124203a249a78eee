import {
  describeUncheckedCanary,
  readInventory,
  withWorkloads,
} from './workloads';

const metadata = { name: 'shop', namespace: 'apps' };
const withEntries = (...ids: string[]) => ({
  metadata,
  status: { inventory: { entries: ids.map(id => ({ id })) } },
});

it('takes the workloads of an inventory, and no kind of another group', () => {
  const object = withEntries(
    'a_web_apps_Deployment',
    'a_web__Service',
    'a_db_apps.kruise.io_StatefulSet',
  );

  expect(readInventory('Kustomization', object)?.items).toEqual([
    { kind: 'Deployment', namespace: 'a', name: 'web' },
  ]);
});

it.each(['a_web_flagger.app_Canary', 'a_api_argoproj.io_Rollout'])(
  "reads the workloads beside %s, which Flux's own check does not cover",
  id => {
    const object = withEntries('a_web_apps_Deployment', id);

    expect(readInventory('Kustomization', object)?.items).toContainEqual({
      kind: 'Deployment',
      namespace: 'a',
      name: 'web',
    });
    expect(describeUncheckedCanary(object)).toContain('promotions-workloads');
    expect(
      describeUncheckedCanary(withEntries('a_web_apps_Deployment')),
    ).toBeUndefined();
  },
);

it('selects the workloads of a HelmRelease without an inventory by their labels', () => {
  const spec = {
    targetNamespace: 'shop',
    kubeConfig: { secretRef: { name: 'eu' } },
  };

  expect(readInventory('HelmRelease', { metadata, spec })).toMatchObject({
    destination: 'apps/eu',
    items: {
      namespace: 'shop',
      selector:
        'helm.toolkit.fluxcd.io/name=shop,helm.toolkit.fluxcd.io/namespace=apps',
    },
  });
});

describe('the report of a ready object', () => {
  const ready = { status: 'True' };
  const context = { config: { cluster: 'main', ...metadata } } as Parameters<
    typeof withWorkloads
  >[2];

  it('does not stand in for workloads that cannot be read for now', () => {
    const outage = new Error('No response.');

    expect(() => withWorkloads(ready, { outage }, context, {})).toThrow(outage);
  });

  it('ignores a failing workload of a shared object that runs no image of the version', () => {
    const state = {
      kind: 'Deployment' as const,
      ...metadata,
      labels: {},
      images: ['other:1'],
    };
    const health = {
      status: 'False' as const,
      reason: 'Unavailable',
      description: 'is down',
    };
    const workloads = [{ state, seen: state, health }];

    expect(
      withWorkloads(ready, { workloads }, context, { isShared: true }),
    ).toEqual(ready);
    expect(withWorkloads(ready, { workloads }, context, {}).status).toBe(
      'False',
    );
  });
});
