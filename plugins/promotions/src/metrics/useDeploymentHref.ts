import { Deployment } from '@promotions/backstage-plugin-promotions-common';
import { usePipelineHref } from '../navigation/usePipelineHref';
import { useRunHref } from '../navigation/useRunHref';

/**
 * Links to a deployment's promotion page, or to its pipeline if the promotion
 * is archived or another tool deployed it.
 */
export function useDeploymentHref(): (
  deployment: Deployment,
) => string | undefined {
  const runHref = useRunHref();
  const pipelineHref = usePipelineHref();
  return ({
    archived,
    external,
    promotionId,
    pipelineId: id,
    entityRef,
    freight,
  }) =>
    archived || external
      ? pipelineHref({ id, entityRef }, { freight })
      : runHref(promotionId);
}
