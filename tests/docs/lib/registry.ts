import { mockServices } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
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
  engineSteps,
  Registry,
  serviceConditionSources,
  StepServices,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { registerModules } from '@promotions/testkit/backend';

/** What the example of docs/integrations/kubernetes.md needs. */
const ALLOWED_JOBS = {
  cluster: 'staging-eu',
  namespaces: ['shop'],
  serviceAccounts: ['deployer'],
  configMaps: ['load-*'],
  tolerations: ['tests-only'],
  podLabels: ['sidecar.istio.io/inject=false'],
};

/** All kinds of steps and sources that the documentation describes. */
export async function documentedRegistry(): Promise<Registry> {
  const registry = await registerModules(
    [
      gitModule,
      githubModule,
      gitlabModule,
      helmModule,
      kubernetesModule,
      ociModule,
    ],
    { promotions: { kubernetes: { jobs: [ALLOWED_JOBS] } } },
  );
  // Only their schemas are read, so they need no services.
  registry.addStepRunner(...builtInSteps, ...engineSteps({} as StepServices));
  registry.addConditionSource(
    ...builtInConditionSources,
    commitStatusSource(registry.forges),
    ...serviceConditionSources({
      catalog: catalogServiceMock(),
      auth: mockServices.auth(),
    }),
  );
  return registry;
}
