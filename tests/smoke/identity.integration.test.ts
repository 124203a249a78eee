import { mockCredentials } from '@backstage/backend-test-utils';
import catalogPlugin from '@backstage/plugin-catalog-backend';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const DOCUMENT = `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:
    - { name: prod, targets: [{ name: prod }] }
`;

const catalogInfo = (name: string, folder: string) => `
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: ${name}
  annotations:
    promotions/pipeline-ref: dir:${folder}
    backstage.io/managed-by-location: url:https://example.com/forged/${name}/a.yaml
spec: { type: service, owner: team, lifecycle: production }
`;

describe('a pipeline in the real catalog', () => {
  let directory: string;
  let backend: RunningBackend;

  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'promotions-identity-'));
    const target = join(directory, 'catalog-info.yaml');
    await writeFile(target, catalogInfo('shop', '.'));
    await writeFile(join(directory, 'promotions.yaml'), DOCUMENT);
    backend = await startBackend({
      entities: false,
      features: [catalogPlugin],
      config: {
        catalog: { locations: [{ type: 'file', target }] },
        promotions: { policies: [{ name: 'automatic', autoPromotion: true }] },
      },
    });
  });

  afterAll(async () => {
    await backend.stop();
    await rm(directory, { recursive: true, force: true, maxRetries: 5 });
  });

  const pipelines = async () => {
    await backend.runTask('read-documents');
    return (await backend.client.listPipelines({})).items;
  };

  const declare = async (entityRef: string, name: string, folder: string) => {
    const target = join(directory, 'catalog-info.yaml');
    await writeFile(target, catalogInfo(name, folder));
    const response = await fetch(`${backend.baseUrl}/api/catalog/refresh`, {
      method: 'POST',
      headers: {
        authorization: mockCredentials.user.header(),
        'content-type': 'application/json',
      },
      body: JSON.stringify({ entityRef }),
    });
    expect(response.status).toBe(200);
  };

  it('keeps rejections and allows a rollback after a move and a rename', async () => {
    const { client } = backend;
    await until(async () => (await pipelines()).length === 1);
    const [{ id, entityRef }] = await pipelines();
    const untilDeployed = (freight: string) =>
      until(
        async () =>
          (await client.getBoard(id)).stages[0].current[0]?.freight === freight,
      );
    const push = (version: string) =>
      client.createFreight(id, {
        artifacts: [{ kind: 'generic', name: 'shop', version }],
      });
    const ship = async (version: string) => {
      const { id: freight } = await push(version);
      await untilDeployed(freight);
      return freight;
    };
    const goBack = async (freight: string) => {
      await client.createPromotion(id, { stage: 'prod', freight });
      await untilDeployed(freight);
    };
    const first = await ship('1.0.0');
    const second = await ship('2.0.0');
    const bad = await ship('3.0.0');
    await client.rejectFreight(id, { freight: bad, reason: 'It crashes.' });
    await goBack(second);
    await client.liftHold(id, { stage: 'prod', origin: 'default' });
    const promotions = (await client.listPromotions(id)).items;

    await mkdir(join(directory, 'deploy'));
    await rename(
      join(directory, 'promotions.yaml'),
      join(directory, 'deploy/promotions.yaml'),
    );
    await declare(entityRef, 'shop', './deploy');
    await until(async () =>
      (await pipelines()).some(p => p.document.ref.includes('deploy/')),
    );
    expect(await pipelines()).toMatchObject([{ id, state: 'Active' }]);

    await declare(entityRef, 'store', './deploy');
    await until(async () => (await pipelines()).length === 2);
    expect((await pipelines()).find(p => p.id !== id)?.unconfirmed).toBe(true);
    await until(async () => {
      await backend.runTask('catalog_orphan_cleanup');
      return (await pipelines()).length === 1;
    });
    expect(await pipelines()).toMatchObject([
      { id, state: 'Active', entityRef: 'component:default/store' },
    ]);

    expect((await client.getFreight(id, bad)).status.rejections).toHaveLength(
      1,
    );
    expect((await client.listPromotions(id)).items.map(p => p.id)).toEqual(
      promotions.map(p => p.id),
    );
    await goBack(first);
  }, 120_000);
});
