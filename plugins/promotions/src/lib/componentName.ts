import { DEFAULT_NAMESPACE, parseEntityRef } from '@backstage/catalog-model';
import { PipelineName } from '@promotions/backstage-plugin-promotions-common';

/** Tells a pipeline from all others of the fleet, many of which may share its name. */
export function componentName(pipeline: PipelineName): string {
  const { namespace, name } = parseEntityRef(pipeline.entityRef);
  const entity =
    namespace === DEFAULT_NAMESPACE ? name : `${namespace}/${name}`;
  return pipeline.name === name ? entity : `${entity} (${pipeline.name})`;
}
