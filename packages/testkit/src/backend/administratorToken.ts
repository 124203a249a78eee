import {
  BackstageServicePrincipal,
  coreServices,
  createServiceFactory,
  HttpAuthService,
} from '@backstage/backend-plugin-api';
import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { promotionsPermissions } from '@promotions/backstage-plugin-promotions-common';

const { subject: DEFAULT_SUBJECT } = mockCredentials.service().principal;

/**
 * Lets Backstage's default mock service token list every permission of
 * Promotions, because a mock token cannot carry `accessRestrictions` itself. The
 * tokens of other subjects have none.
 */
export const administratorHttpAuth = createServiceFactory({
  service: coreServices.httpAuth,
  deps: { plugin: coreServices.pluginMetadata },
  factory({ plugin }) {
    const httpAuth = mockServices.httpAuth({ pluginId: plugin.getId() });
    const authenticate = httpAuth.credentials.bind(httpAuth);
    httpAuth.credentials = (async (request, options) => {
      const credentials = await authenticate(request, options);
      const { subject } = credentials.principal as BackstageServicePrincipal;
      return plugin.getId() === 'promotions' && subject === DEFAULT_SUBJECT
        ? mockCredentials.service(subject, {
            permissionNames: promotionsPermissions.map(({ name }) => name),
          })
        : credentials;
    }) as HttpAuthService['credentials'];
    return httpAuth;
  },
});
