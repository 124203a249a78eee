import { Deployment } from '@promotions/backstage-plugin-promotions-common';
import { usePipelineHref } from './usePipelineHref';
import { useRunHref } from './useRunHref';

/** An archived promotion has no page: its version is shown in its pipeline. */
export function useDeploymentHref(): (
  deployment: Deployment,
) => string | undefined {
  const runHref = useRunHref();
  const pipelineHref = usePipelineHref();
  return ({ archived, promotionId, pipelineId: id, entityRef, freight }) =>
    archived
      ? pipelineHref({ id, entityRef }, { freight })
      : runHref(promotionId);
}
