import { mockCredentials } from '@backstage/backend-test-utils';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { describeSqlite } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { runCli } from '../__testUtils__/runCli';

const DOCUMENT = `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:
    - name: dev
      promotion: &promotion { steps: [{ uses: compose-output }] }
      verification:
        tasks:
          - uses: fail
            id: load
            name: Load test
            blocking: false
            with: { message: Too slow. }
    - name: prod
      promotion: *promotion
`;

describeSqlite('status and why', databases => {
  let backend: RunningBackend;

  afterAll(() => backend.stop());

  it('show a warning, and distinguish versions of the same name', async () => {
    const { database } = await databases.create();
    backend = await startBackend({ database, documents: { shop: DOCUMENT } });
    const { client, baseUrl } = backend;
    const env = {
      PROMOTIONS_URL: baseUrl,
      PROMOTIONS_TOKEN: mockCredentials.service.token(),
    };
    const cli = async (...args: string[]) =>
      (await runCli(args, { env })).stdout;
    const release = async (stage: string, freight: string) => {
      await client.createPromotion('shop', { stage, freight });
      await until(async () =>
        (await cli('why', 'shop', stage)).includes('is released'),
      );
    };
    const create = (alias: string, version: string) =>
      client.createFreight('shop', {
        alias,
        artifacts: [
          { kind: 'generic', name: 'app', version: '1.0.0' },
          { kind: 'generic', name: 'config', version },
        ],
      });

    await create('first', '1');
    await release('dev', 'first');
    await release('prod', 'first');
    const warning = 'Load test failed (Too slow), which is only a warning.';
    expect(await cli('status', 'shop')).toMatch(
      `dev    1.0.0    Deployed  1.0.0 is deployed to dev: ${warning}`,
    );
    expect(await cli('why', 'shop', 'dev')).toMatch(
      `1.0.0 is released in dev: ${warning}`,
    );

    await create('second', '2');
    expect(await cli('why', 'shop', 'dev')).toMatch(
      'Promote 1.0.0 (config 2) to dev.',
    );
    await release('dev', 'second');
    const status = await cli('status', 'shop');
    expect(status).toMatch(/dev +1\.0\.0 \(config 2\) +Deployed/);
    expect(status).toMatch(
      /prod +1\.0\.0 \(config 1\) .* 1\.0\.0 \(config 2\) is ready/,
    );
  });
});
