/* The backend under test: the catalog with permissions, with or without Promotions. */
import { createBackend } from '@backstage/backend-defaults';
import { createBackendModule } from '@backstage/backend-plugin-api';
import catalogPlugin from '@backstage/plugin-catalog-backend';
import permissionPlugin from '@backstage/plugin-permission-backend';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { policyExtensionPoint } from '@backstage/plugin-permission-node/alpha';
import { createNoopMeter, Meter, metrics } from '@opentelemetry/api';
import { quickRootLogger } from '@promotions/testkit/logger';
import v8 from 'node:v8';
import vm from 'node:vm';
import { counters } from './backendCounters';
import { serve } from './Child';

/** The policy of a new Backstage app. */
const allowAllPolicy = createBackendModule({
  pluginId: 'permission',
  moduleId: 'allow-all',
  register: env =>
    env.registerInit({
      deps: { policy: policyExtensionPoint },
      init: async ({ policy }) =>
        policy.setPolicy({
          handle: async () => ({ result: AuthorizeResult.ALLOW }),
        }),
    }),
});

/** Number of values that each histogram and counter has recorded. */
const recorded: Record<string, number> = {};
const meter: Meter = Object.create(createNoopMeter());
const count = (name: string) => () => {
  recorded[name] = (recorded[name] ?? 0) + 1;
};
meter.createHistogram = name => ({ record: count(name) });
meter.createCounter = name => ({
  add: (value: number) => value > 0 && count(name)(),
});
metrics.setGlobalMeterProvider({ getMeter: () => meter });

let backend: ReturnType<typeof createBackend>;

export const commands = serve({
  async start(plugins: { promotions: boolean; kubernetes: boolean }) {
    backend = createBackend();
    backend.add(quickRootLogger);
    backend.add(catalogPlugin);
    backend.add(permissionPlugin);
    if (plugins.kubernetes) {
      backend.add(import('@backstage/plugin-kubernetes-backend'));
    }
    if (plugins.promotions) {
      backend.add(import('@promotions/backstage-plugin-promotions-backend'));
      backend.add(
        import('@promotions/backstage-plugin-promotions-backend/permission-policy'),
      );
      backend.add(
        import('@promotions/backstage-plugin-promotions-backend-module-git'),
      );
      backend.add(
        import('@promotions/backstage-plugin-promotions-backend-module-kubernetes'),
      );
      backend.add(
        import('@promotions/backstage-plugin-promotions-backend-module-oci'),
      );
    } else {
      backend.add(allowAllPolicy);
    }
    await backend.start();
  },
  /** Totals since the start. */
  counts: () => ({
    ...counters,
    passes: recorded['promotions.pass.duration'] ?? 0,
    events: recorded['promotions.events'] ?? 0,
    probes: recorded['promotions.probe.duration'] ?? 0,
  }),
  liveHeapMb() {
    v8.setFlagsFromString('--expose-gc');
    vm.runInNewContext('gc')();
    return process.memoryUsage().heapUsed / 2 ** 20;
  },
  stop: () => backend.stop(),
});
