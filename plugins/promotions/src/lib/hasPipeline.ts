import { CATALOG_FILTER_EXISTS } from '@backstage/catalog-client';
import { Entity } from '@backstage/catalog-model';
import {
  PIPELINE_REF_ANNOTATION,
  PIPELINE_TEMPLATE_ANNOTATION,
} from '@promotions/backstage-plugin-promotions-common';

/**
 * Whether an entity declares a pipeline, and so has a tab and a card.
 *
 * @public
 */
export function isPromotionsAvailable(entity: Entity): boolean {
  return [PIPELINE_REF_ANNOTATION, PIPELINE_TEMPLATE_ANNOTATION].some(
    name => entity.metadata.annotations?.[name] !== undefined,
  );
}

/**
 * The same, as the catalog is asked for such entities. Its module for templates
 * gives this annotation to those that use one.
 */
export const WITH_PIPELINE = {
  [`metadata.annotations.${PIPELINE_REF_ANNOTATION}`]: CATALOG_FILTER_EXISTS,
};
