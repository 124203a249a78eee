import { createBackendPlugin } from '@backstage/backend-plugin-api';
import { promotionsExtensionPoint } from '@promotions/backstage-plugin-promotions-node';
import { assertSameVersion } from '@promotions/backstage-plugin-promotions-node/internal';
import { createRegistry } from './engine/registry';
import { commitStatusSource } from './integrations/forges/commitStatus';
import { builtInConditionSources } from './execution/sources';
import { builtInSteps, replaceableSteps } from './execution/steps';
import { createCore } from './service/wiring/core';
import { createDocuments } from './service/wiring/documents';
import { createEngineListener, Parts } from './service/wiring/engineListener';
import { upgradeStoredData } from './engine/upgrade/upgradeStoredData';
import { runInBackground } from './service/wiring/runInBackground';
import { serveApi } from './service/wiring/serveApi';
import { serviceRefs } from './service/wiring/services';
import { createWatching } from './service/wiring/watching';
import { createWorkers } from './service/wiring/workers';

/**
 * The Promotions backend plugin. Stores pipeline state and runs promotions.
 *
 * @public
 */
export const promotionsPlugin = createBackendPlugin({
  pluginId: 'promotions',
  register(reg) {
    assertSameVersion();
    // Late binding: the registry and the engine listener are created before the
    // components that they call.
    let parts: Parts | undefined;
    const listener = createEngineListener(() => parts);
    const registry = createRegistry(async matches => {
      await parts?.watched.catchUp();
      await parts?.watcher.discoverWhere(matches);
    });
    registry.addStepRunner(
      ...builtInSteps.filter(it => !replaceableSteps.includes(it)),
    );
    registry.addConditionSource(...builtInConditionSources);
    registry.addConditionSource(commitStatusSource(registry.forges));
    reg.registerExtensionPoint(promotionsExtensionPoint, registry);

    reg.registerInit({
      deps: serviceRefs,
      async init(services) {
        // Modules have registered their runners by now.
        registry.addStepRunner(
          ...replaceableSteps.filter(({ uses }) => !registry.steps.has(uses)),
        );
        const core = await createCore(services, registry, listener);
        const workers = createWorkers(core);
        const watching = createWatching(core);
        const documents = createDocuments({ ...core, ...watching });
        parts = { ...core, ...workers, ...watching, ...documents };
        // Record the configured rules first, because `upgradeStoredData` fills the
        // change log from them.
        await core.store.recordConfiguration(
          { ...core.config, ...documents.templates.configured },
          core.now(),
        );
        await upgradeStoredData(core.access);
        const api = await serveApi(parts);
        runInBackground({ ...parts, ...api });
      },
    });
  },
});
