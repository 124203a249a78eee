import { createBackendModule } from '@backstage/backend-plugin-api';
import { createMockDirectory } from '@backstage/backend-test-utils';
import { cloudLoginServiceRef } from '@promotions/backstage-plugin-promotions-node/internal';
import {
  createMockOutbound,
  createMockStepContext,
} from '@promotions/backstage-plugin-promotions-node/testUtils';
import { registerModules } from '@promotions/testkit/backend';
import promotionsModuleHelm from '.';

const directory = createMockDirectory();

async function start(helm: object) {
  const { steps } = await registerModules([promotionsModuleHelm], {
    promotions: { helm },
  });
  return [...steps.values()];
}

describe('the module', () => {
  it('registers its steps', async () => {
    expect(await start({ timeout: '1m30s' })).toMatchObject([
      { uses: 'helm-template', buildsWorkDir: true },
      { uses: 'helm-update-chart', buildsWorkDir: true },
      { uses: 'kustomize-build', buildsWorkDir: true },
    ]);
  });

  it('fails at startup with an invalid configuration', async () => {
    await expect(start({ command: './helm' })).rejects.toThrow(
      'promotions.helm.command',
    );
  });

  it('downloads charts with the cloud identity that another module provides', async () => {
    const identity = createBackendModule({
      pluginId: 'promotions',
      moduleId: 'identity',
      register: reg =>
        reg.registerInit({
          deps: { cloud: cloudLoginServiceRef },
          async init({ cloud }) {
            cloud.login = async host => `Basic ${host}`;
          },
        }),
    });
    const { steps } = await registerModules([promotionsModuleHelm, identity]);
    const repository = 'https://charts.example.com';
    directory.setContent({
      'Chart.yaml': `dependencies: [{ name: db, repository: '${repository}' }]`,
    });
    const outbound = createMockOutbound({
      repositories: { [repository]: undefined },
      responses: { [`${repository}/index.yaml`]: { status: 403 } },
    });
    const fetch = jest.spyOn(outbound, 'fetch');
    const context = createMockStepContext({
      config: { path: '.', charts: [] },
      workDir: directory.path,
      outbound,
    });
    await expect(steps.get('helm-update-chart')?.run(context)).rejects.toThrow(
      "rejected the backend's cloud identity",
    );
    expect(fetch.mock.calls[0][1].headers).toEqual({
      authorization: 'Basic charts.example.com',
    });
  });
});
