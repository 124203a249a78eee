// Backstage's Kubernetes plugin imports ES modules, which it cannot do inside Jest.
import { createRequire } from 'node:module';
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
// The plugin would load it at the first request, which then times out on a busy machine.
import '@kubernetes/client-node';

const require = createRequire(import.meta.url);
const {
  mockServices,
  startTestBackend,
} = require('@backstage/backend-test-utils');
const { createBackendModule } = require('@backstage/backend-plugin-api');
const {
  kubernetesAuthStrategyExtensionPoint,
} = require('@backstage/plugin-kubernetes-node');
const kubernetes = require('@backstage/plugin-kubernetes-backend');

const CUSTOM = {
  certificate: { type: 'x509 client certificate', cert: '', key: '' },
  nothing: { type: 'anonymous' },
  vault: { type: 'bearer token', token: 'of-the-vault' },
};

const customProviders = createBackendModule({
  pluginId: 'kubernetes',
  moduleId: 'custom-providers',
  register: reg =>
    reg.registerInit({
      deps: { strategies: kubernetesAuthStrategyExtensionPoint },
      async init({ strategies }) {
        // Adding a custom strategy disables the built-in ones.
        strategies.addAuthStrategy(
          'serviceAccount',
          new kubernetes.ServiceAccountStrategy(),
        );
        strategies.addAuthStrategy('aks', new kubernetes.AksStrategy());
        strategies.addAuthStrategy('google', new kubernetes.GoogleStrategy());
        strategies.addAuthStrategy('oidc', new kubernetes.OidcStrategy());
        strategies.addAuthStrategy(
          'localKubectlProxy',
          new kubernetes.AnonymousStrategy(),
        );
        for (const [name, credential] of Object.entries(CUSTOM)) {
          strategies.addAuthStrategy(name, {
            getCredential: async () => credential,
            validateCluster: () => [],
            presentAuthMetadata: () => ({}),
          });
        }
      },
    }),
});

const { values } = parseArgs({ strict: false });

// A production backend does the same.
process.on('uncaughtException', error => console.error(error));

const { server } = await startTestBackend({
  features: [
    kubernetes.default,
    customProviders,
    mockServices.rootConfig.factory({
      data: { kubernetes: JSON.parse(values.config) },
    }),
  ],
});
// The test backend listens on all interfaces, and this one has an administrator's token.
const port = server.port();
server
  .close()
  .listen(port, '127.0.0.1', () =>
    writeFileSync(values.portFile, String(port)),
  );
