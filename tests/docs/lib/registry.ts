import { mockServices, startTestBackend } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { promotionsExtensionPoint } from '@promotions/backstage-plugin-promotions-node';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import githubModule from '@promotions/backstage-plugin-promotions-backend-module-github';
import gitlabModule from '@promotions/backstage-plugin-promotions-backend-module-gitlab';
import helmModule from '@promotions/backstage-plugin-promotions-backend-module-helm';
import kubernetesModule from '@promotions/backstage-plugin-promotions-backend-module-kubernetes';
import ociModule from '@promotions/backstage-plugin-promotions-backend-module-oci';
import {
  builtInConditionSources,
  builtInSteps,
  commitStatusSource,
  createRegistry,
  engineSteps,
  Registry,
  serviceConditionSources,
  StepServices,
} from '@promotions/backstage-plugin-promotions-backend/internal';

/** What the example of docs/kubernetes.md needs. */
const ALLOWED_JOBS = {
  cluster: 'staging-eu',
  namespaces: ['shop'],
  serviceAccounts: ['deployer'],
  configMaps: ['load-*'],
  tolerations: ['tests-only'],
};

/** All kinds of steps and sources that the documentation describes. */
export async function documentedRegistry(): Promise<Registry> {
  const registry = createRegistry();
  // They are looked at, and never run.
  registry.addStepRunner(...builtInSteps, ...engineSteps({} as StepServices));
  registry.addConditionSource(
    ...builtInConditionSources,
    commitStatusSource(registry.forges),
    ...serviceConditionSources({
      catalog: catalogServiceMock(),
      auth: mockServices.auth(),
    }),
  );
  const backend = await startTestBackend({
    extensionPoints: [[promotionsExtensionPoint, registry]],
    features: [
      mockServices.rootConfig.factory({
        data: { promotions: { kubernetes: { jobs: [ALLOWED_JOBS] } } },
      }),
      gitModule,
      githubModule,
      gitlabModule,
      helmModule,
      kubernetesModule,
      ociModule,
    ],
  });
  await backend.stop();
  return registry;
}
