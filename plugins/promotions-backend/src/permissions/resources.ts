import { Entity, RELATION_OWNED_BY } from '@backstage/catalog-model';
import { createPermissionResourceRef } from '@backstage/plugin-permission-node';
import {
  RESOURCE_TYPE_PROMOTIONS_PIPELINE,
  RESOURCE_TYPE_PROMOTIONS_STAGE,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineResource,
  StageResource,
  PipelineFilter,
  StageFilter,
} from './filters';

/** @public */
export const promotionsPipelineResourceRef = createPermissionResourceRef<
  PipelineResource,
  PipelineFilter
>().with({
  pluginId: 'promotions',
  resourceType: RESOURCE_TYPE_PROMOTIONS_PIPELINE,
});

/** @public */
export const promotionsStageResourceRef = createPermissionResourceRef<
  StageResource,
  StageFilter
>().with({
  pluginId: 'promotions',
  resourceType: RESOURCE_TYPE_PROMOTIONS_STAGE,
});

/** Returns the owner refs that the catalog resolved from `spec.owner`. */
export function ownersOf(entity: Pick<Entity, 'relations'>): string[] {
  return (entity.relations ?? [])
    .filter(relation => relation.type === RELATION_OWNED_BY)
    .map(relation => relation.targetRef.toLocaleLowerCase('en-US'));
}
