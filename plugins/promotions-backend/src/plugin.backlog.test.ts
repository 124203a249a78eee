import { createBackendModule } from '@backstage/backend-plugin-api';
import { promotionsExtensionPoint } from '@promotions/backstage-plugin-promotions-node';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { z } from 'zod';

const NAMES = ['shop', 'mail', 'search', 'billing'];

const documentOf = (name: string) =>
  JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: {
      stages: [
        {
          name: 'prod',
          promotion: {
            steps: [
              {
                uses: 'deploy',
                with: { label: `${name} \${{ freight.version }}` },
              },
            ],
          },
        },
      ],
    },
  });

describeEachDatabase('a backlog of promotions', databases => {
  let backend: RunningBackend;
  const deployed: string[] = [];
  let blocked: Promise<void> | undefined;

  const deployModule = createBackendModule({
    pluginId: 'promotions',
    moduleId: 'deploy',
    register: reg =>
      reg.registerInit({
        deps: { promotions: promotionsExtensionPoint },
        init: async ({ promotions }) =>
          promotions.addStepRunner({
            uses: 'deploy',
            description: 'Records the deployment.',
            schema: { config: z.object({ label: z.string() }) },
            async run({ config }) {
              deployed.push((config as { label: string }).label);
              await blocked;
              return { status: 'Succeeded' };
            },
          }),
      }),
  });

  beforeAll(async () => {
    backend = await startBackend({
      features: [deployModule],
      database: (await databases.create()).database,
      documents: Object.fromEntries(NAMES.map(it => [it, documentOf(it)])),
      config: { promotions: { limits: { promotions: 1 } } },
    });
  });
  afterAll(() => backend?.stop());

  async function promote(name: string, version: string, rollback = false) {
    const client = backend.as('ada');
    const { items } = await client.listPipelines({});
    const { id } = items.find(item => item.name === name)!;
    const freight = await client.createFreight(id, {
      artifacts: [{ kind: 'generic', name, version }],
    });
    const { promotion } = await client.createPromotion(id, {
      stage: 'prod',
      freight: freight.id,
      ...(rollback && { rollback, reason: 'Errors' }),
    });
    return promotion!.id;
  }

  const succeeded = (id: string) =>
    until(
      async () => (await backend.client.getPromotion(id)).phase === 'Succeeded',
    );

  /** Returns the order of the promotions that queue up behind one of billing. */
  async function orderOf(
    version: string,
    requests: Array<Parameters<typeof promote>>,
  ) {
    for (const good of [`${version}.0.0`, `${version}.1.0`]) {
      await succeeded(await promote('shop', good));
    }
    let unblock = () => {};
    blocked = new Promise(resolve => {
      unblock = resolve;
    });
    const ids = [await promote('billing', `${version}.0.0`)];
    await until(() => deployed.splice(0).includes(`billing ${version}.0.0`));
    for (const request of requests) {
      ids.push(await promote(...request));
    }
    unblock();
    await Promise.all(ids.map(succeeded));
    return deployed;
  }

  it('runs a rollback first, and then all others', async () => {
    expect(
      await orderOf('1', [
        ['mail', '1.0.0'],
        ['search', '1.0.0'],
        ['shop', '1.0.0', true],
      ]),
    ).toEqual(['shop 1.0.0', 'mail 1.0.0', 'search 1.0.0']);
  });

  it('runs the promotion that a rollback waits for first', async () => {
    expect(
      await orderOf('2', [
        ['mail', '2.0.0'],
        ['search', '2.0.0'],
        ['shop', '2.2.0'],
        ['shop', '2.0.0', true],
      ]),
    ).toEqual(['shop 2.2.0', 'shop 2.0.0', 'mail 2.0.0', 'search 2.0.0']);
  });
});
