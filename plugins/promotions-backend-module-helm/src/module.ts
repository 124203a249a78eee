import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { promotionsExtensionPoint } from '@promotions/backstage-plugin-promotions-node';
import {
  assertSameVersion,
  checkoutServiceRef,
  cloudLoginServiceRef,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { createHelmTemplateRunner } from './steps/helmTemplate';
import { createHelmUpdateChartRunner } from './steps/helmUpdateChart';
import { createKustomizeBuildRunner } from './steps/kustomizeBuild';
import { createTools } from './steps/tools';

/**
 * Adds the steps `helm-template`, `helm-update-chart` and `kustomize-build`.
 *
 * @public
 */
export const promotionsModuleHelm = createBackendModule({
  pluginId: 'promotions',
  moduleId: 'helm',
  register(reg) {
    assertSameVersion();
    reg.registerInit({
      deps: {
        checkout: checkoutServiceRef,
        cloud: cloudLoginServiceRef,
        config: coreServices.rootConfig,
        promotions: promotionsExtensionPoint,
      },
      async init({ checkout, cloud, config, promotions }) {
        // The OCI module may set the login after this module has started.
        const tools = createTools(
          config,
          (host, signal) => cloud.login(host, signal),
          checkout,
        );
        promotions.addStepRunner(
          createHelmTemplateRunner(tools),
          createHelmUpdateChartRunner(tools),
          createKustomizeBuildRunner(tools),
        );
      },
    });
  },
});
