import { CATALOG_FILTER_EXISTS } from '@backstage/catalog-client';
import { Entity } from '@backstage/catalog-model';
import {
  PIPELINE_REF_ANNOTATION,
  PIPELINE_TEMPLATE_ANNOTATION,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ARGOCD_ANNOTATIONS,
  KUBERNETES_ANNOTATIONS,
} from '@promotions/backstage-plugin-promotions-common/pages';

/**
 * Returns whether an entity declares a pipeline.
 *
 * @public
 */
export function isPromotionsAvailable(entity: Entity): boolean {
  return [PIPELINE_REF_ANNOTATION, PIPELINE_TEMPLATE_ANNOTATION].some(
    name => entity.metadata.annotations?.[name] !== undefined,
  );
}

/**
 * The equivalent catalog filter. The catalog module for templates adds this
 * annotation to entities that use a template.
 */
export const WITH_PIPELINE = {
  [`metadata.annotations.${PIPELINE_REF_ANNOTATION}`]: CATALOG_FILTER_EXISTS,
};

/**
 * Returns whether an entity declares a pipeline, or has the Argo CD or Kubernetes
 * annotations from which the backend can generate one.
 *
 * @public
 */
export function mayHavePipeline(entity: Entity): boolean {
  return (
    isPromotionsAvailable(entity) ||
    (entity.kind === 'Component' &&
      [
        ARGOCD_ANNOTATIONS.name,
        ARGOCD_ANNOTATIONS.selector,
        KUBERNETES_ANNOTATIONS.id,
        KUBERNETES_ANNOTATIONS.selector,
      ].some(name => entity.metadata.annotations?.[name] !== undefined))
  );
}
