import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { promotionsExtensionPoint } from '@promotions/backstage-plugin-promotions-node';
import {
  assertSameVersion,
  cloudLoginServiceRef,
  readWebhookSecrets,
  Registries,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { createOciCopyRunner } from './copy/ociCopy';
import { ecrLogin } from './registry/ecr';
import {
  defaultCredentials,
  workloadIdentityLogin,
} from './registry/workloadIdentity';
import { createSignatureSource } from './signatures/signatureSource';
import { Trust } from './signatures/Trust';
import { createChartSource } from './sources/chartSource';
import { createImageSource } from './sources/imageSource';
import { createWebhookRouter, WEBHOOK_PATH } from './webhooks/router';

/**
 * Adds the freight sources `image` and `chart`, the step `oci-copy`, the
 * condition source `signature`, and the registry webhook.
 *
 * @public
 */
export const promotionsModuleOci = createBackendModule({
  pluginId: 'promotions',
  moduleId: 'oci',
  register(reg) {
    assertSameVersion();
    reg.registerInit({
      deps: {
        cloud: cloudLoginServiceRef,
        config: coreServices.rootConfig,
        httpRouter: coreServices.httpRouter,
        promotions: promotionsExtensionPoint,
      },
      async init({ cloud, config, httpRouter, promotions }) {
        const ecr = ecrLogin(config);
        const workloadIdentity = workloadIdentityLogin(
          config,
          defaultCredentials,
        );
        cloud.login = async (host, signal) =>
          (await ecr(host, signal)) ?? workloadIdentity(host, signal);
        const registries = new Registries(cloud.login);
        promotions.addFreightSource(
          createImageSource(registries),
          createChartSource(registries),
        );
        promotions.addStepRunner(createOciCopyRunner(registries));
        promotions.addConditionSource(
          createSignatureSource(registries, new Trust(config)),
        );
        const secrets = readWebhookSecrets(
          config,
          'promotions.oci.webhookSecrets',
        );
        httpRouter.use(createWebhookRouter(secrets, promotions));
        httpRouter.addAuthPolicy({
          path: WEBHOOK_PATH,
          allow: 'unauthenticated',
        });
      },
    });
  },
});
