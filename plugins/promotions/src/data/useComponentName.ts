import { PipelineName } from '@promotions/backstage-plugin-promotions-common';
import { shortRef } from '../model/fleetFilter';
import { lastSegment } from '../model/pipelineTitle';
import { useEntityName } from './useDisplayName';

/**
 * Returns a function that names a pipeline in a list of the fleet: its
 * component, with the namespace and the pipeline's name where they are needed.
 */
export function useComponentName() {
  const entityName = useEntityName();
  return ({
    entityRef,
    name,
    title = name,
  }: Omit<PipelineName, 'id'>): string => {
    const component = entityName(entityRef);
    const ref = shortRef(entityRef);
    const details = [
      ref.includes('/') && ref !== component && ref.split('/')[0],
      // Add the pipeline's title unless its name is the component's, or is a
      // path: a pipeline that never had a valid document is named after its
      // location.
      name !== lastSegment(entityRef) && name === lastSegment(name) && title,
    ].filter(Boolean);
    return details.length > 0
      ? `${component} (${details.join(', ')})`
      : component;
  };
}
