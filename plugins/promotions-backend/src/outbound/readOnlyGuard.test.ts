import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { stage } from '@promotions/testkit/fixtures';
import { readConfig } from '../service/config';
import { Environments } from './environments/Environments';
import { entity, refusal, resolvingTo } from './__testUtils__/outbounds';
import { createOutbounds } from './createOutbounds';

const READ_ONLY = 'This task is read-only.';
const REPOSITORY = 'https://git.example.com/shop/deploy';
const SHARED = 'https://git.example.com/shop/shared';
const IMAGES = 'https://registry.example.com/shop';
const config = readConfig(
  new ConfigReader({
    promotions: {
      secrets: { token: 'token-value' },
      environments: [
        {
          name: 'production',
          owns: { clusters: [{ cluster: 'eu', namespaces: ['shop'] }] },
        },
      ],
      grants: [
        {
          name: 'all',
          clusters: [{ cluster: 'eu', namespaces: ['shop', 'tests'] }],
          repositories: [
            {
              url: 'https://git.example.com/shop/reports',
              paths: ['**'],
              allowRegistryPush: true,
            },
            { url: IMAGES },
            { url: SHARED, paths: ['reports'] },
          ],
        },
        {
          name: 'production-files',
          environments: ['production'],
          repositories: [{ url: SHARED, paths: ['live'] }],
        },
        {
          name: 'production',
          environments: ['production'],
          clusters: [{ cluster: 'us', namespaces: ['shop'] }],
          repositories: [
            { url: REPOSITORY, paths: ['**'] },
            { url: IMAGES, allowRegistryPush: true },
          ],
          secrets: ['token'],
          topics: ['releases'],
        },
      ],
    },
  }),
);
const outbounds = createOutbounds({
  config,
  integrations: ScmIntegrations.fromConfig(new ConfigReader({})),
  environments: async () => new Environments(config.environments),
  lookup: resolvingTo('203.0.113.7'),
});
const task = {
  pipeline: { id: 'L1', name: 'shop', entityRef: 'component:default/shop' },
  planned: { ...stage('prod'), environment: 'production' },
  readOnly: READ_ONLY,
};
const outbound = outbounds.outboundFor(entity, { for: task });

describe('a read-only task', () => {
  it.each(['eu', 'us'])(
    'can read but not write the namespace of its environment in %s',
    async cluster => {
      const place = { cluster, namespace: 'shop' };
      await outbound.cluster!(place);
      expect(
        await refusal(outbound.cluster!(place, { write: true })),
      ).toContain(READ_ONLY);
    },
  );

  it('can write to resources that are granted to all stages', async () => {
    const place = { cluster: 'eu', namespace: 'tests' };
    await outbound.cluster!(place, { write: true });
    const reports = await outbound.repository(
      'https://git.example.com/shop/reports',
    );
    expect(reports.refusal!({ branch: 'main' })).toBeUndefined();
  });

  it('cannot write to paths that are granted only to its environment', async () => {
    const shared = await outbound.repository(SHARED);
    const refusalOf = (path: string) =>
      shared.refusal!({ branch: 'main', paths: [path] });

    expect(refusalOf('reports/a.json')).toBeUndefined();
    expect(refusalOf('live/a.yaml')).toContain(READ_ONLY);
  });

  it('needs no host grant to push to a registry that is granted to all stages', async () => {
    const repository = 'https://git.example.com/shop/reports';
    // Aborted, so that the request passes the checks but is not sent.
    const signal = AbortSignal.abort(new Error('Allowed.'));
    const registry = { repository, push: true };
    await expect(
      outbound.fetch(repository, { method: 'PUT', registry, signal }),
    ).rejects.toThrow('Allowed.');
  });

  it('cannot push to a registry that other stages may only read', async () => {
    const granted = await outbound.repository(IMAGES, { registryPush: true });
    expect(granted.refusal!({ branch: '1', paths: [] })).toContain(READ_ONLY);
    const signal = AbortSignal.abort(new Error('Allowed.'));
    const registry = { repository: IMAGES, push: true };
    expect(
      await refusal(
        outbound.fetch(IMAGES, { method: 'PUT', registry, signal }),
      ),
    ).toContain(READ_ONLY);
  });

  it('cannot write with a grant that is limited to its environment', async () => {
    const repository = await outbound.repository(REPOSITORY);
    const secrets = await outbounds.secretsFor(entity, task);
    expect(secrets.values.size).toBe(0);
    expect([
      repository.refusal!({ branch: 'main', paths: ['a'] }),
      secrets.refusal('token'),
      await outbounds.topicRefusal(entity, task, 'releases'),
    ]).toEqual(Array(3).fill(expect.stringContaining(READ_ONLY)));
  });
});
