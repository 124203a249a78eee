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

const { values } = parseArgs({ strict: false });

// As a backend does outside tests.
process.on('uncaughtException', error => console.error(error));

const { server } = await startTestBackend({
  features: [
    require('@backstage/plugin-kubernetes-backend').default,
    mockServices.rootConfig.factory({
      data: { kubernetes: JSON.parse(values.config) },
    }),
  ],
});
writeFileSync(values.portFile, String(server.port()));
