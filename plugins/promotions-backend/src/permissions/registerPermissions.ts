import {
  AuthService,
  PermissionsRegistryService,
} from '@backstage/backend-plugin-api';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  administrationPermissions,
  pipelinePermissions,
  stagePermissions,
} from '@promotions/backstage-plugin-promotions-common';
import {
  Environments,
  noEnvironments,
} from '../outbound/environments/Environments';
import { Store } from '../database/Store';
import {
  ownersOf,
  promotionsPipelineResourceRef,
  promotionsStageResourceRef,
} from './resources';
import { promotionsPipelineRules, promotionsStageRules } from './rules';
import { PipelineResource, StageResource } from './filters';

/**
 * Registers the plugin's permissions, resource types and rules, so that
 * policies can use them and the permission backend can evaluate individual
 * resources.
 */
export function registerPermissions(options: {
  permissionsRegistry: PermissionsRegistryService;
  store: Pick<Store, 'getPipeline' | 'getPipelineDocument'>;
  catalog: Pick<CatalogService, 'getEntityByRef'>;
  auth: Pick<AuthService, 'getOwnServiceCredentials'>;
  environments?: () => Promise<Environments>;
}): void {
  const { permissionsRegistry, store, catalog, auth } = options;
  const { environments = noEnvironments } = options;

  async function loadPipeline(
    id: string,
  ): Promise<PipelineResource | undefined> {
    const pipeline = await store.getPipeline(id);
    const entity =
      pipeline &&
      (await catalog.getEntityByRef(pipeline.entityRef, {
        credentials: await auth.getOwnServiceCredentials(),
      }));
    return (
      entity && {
        id,
        entityRef: pipeline.entityRef,
        owners: ownersOf(entity),
      }
    );
  }

  async function loadStage(ref: string): Promise<StageResource | undefined> {
    const [id, ...name] = ref.split('/');
    const declared = (await store.getPipelineDocument(id))?.pipeline;
    const pipeline = declared && (await loadPipeline(id));
    if (!pipeline) {
      return undefined;
    }
    const allEnvironments = await environments();
    const stage = allEnvironments
      .assign(declared, pipeline)
      .pipeline.stages.find(candidate => candidate.name === name.join('/'));
    return (
      stage && {
        pipeline,
        name: stage.name,
        labels: stage.labels,
        environment: allEnvironments.find(stage.environment),
      }
    );
  }

  permissionsRegistry.addResourceType({
    resourceRef: promotionsPipelineResourceRef,
    permissions: pipelinePermissions,
    rules: Object.values(promotionsPipelineRules),
    getResources: refs => Promise.all(refs.map(loadPipeline)),
  });
  permissionsRegistry.addResourceType({
    resourceRef: promotionsStageResourceRef,
    permissions: stagePermissions,
    rules: Object.values(promotionsStageRules),
    getResources: refs => Promise.all(refs.map(loadStage)),
  });
  permissionsRegistry.addPermissions(administrationPermissions);
}
