import { PipelineName } from '@promotions/backstage-plugin-promotions-common';
import { shortRef } from './fleetFilter';
import { lastPart } from './pipelineTitle';

/** Tells a pipeline from all others of the fleet, many of which may share its name. */
export function componentName(pipeline: PipelineName): string {
  const entity = shortRef(pipeline.entityRef);
  return pipeline.name === lastPart(pipeline.entityRef)
    ? entity
    : `${entity} (${pipeline.name})`;
}
