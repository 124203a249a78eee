import { useRouteRef } from '@backstage/frontend-plugin-api';
import { parseEntityRef } from '@backstage/catalog-model';
import {
  entityRouteParams,
  entityRouteRef,
} from '@backstage/plugin-catalog-react';
import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';
import { ENTITY_TAB_PATH } from '../routes';
import { TabState } from './useTabState';

/** Returns a function that builds the URL of an entity's Promotions tab. */
export function useTabHref(): (entityRef: string) => string | undefined {
  const entityRoute = useRouteRef(entityRouteRef);
  return entityRef => {
    const entity = entityRoute?.(entityRouteParams(parseEntityRef(entityRef)));
    return entity && `${entity}/${ENTITY_TAB_PATH}`;
  };
}

/**
 * Returns a function that builds the URL of a pipeline on its entity's tab,
 * with an optional selection.
 */
export function usePipelineHref(): (
  pipeline: Pick<PipelineSummary, 'id' | 'entityRef'>,
  state?: Omit<TabState, 'pipeline'>,
) => string | undefined {
  const tabHref = useTabHref();
  return (pipeline, state = {}) => {
    const tab = tabHref(pipeline.entityRef);
    const query = new URLSearchParams({ pipeline: pipeline.id, ...state });
    return tab && `${tab}?${query}`;
  };
}
