import { useApi } from '@backstage/core-plugin-api';
import { FreightChanges } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { Polled, usePolling } from '../../data/usePolling';

const POLL_INTERVAL_MS = 3000;

export type Changes = Polled<FreightChanges>;

/** Loads the commits that promoting the freight would bring to a stage. */
export function useChanges(
  pipelineId: string,
  target: { stage: string; freight: string },
): Changes {
  const api = useApi(promotionsApiRef);
  const { stage, freight } = target;
  return usePolling({
    key: `${pipelineId} ${stage} ${freight}`,
    load: () => api.getChanges(pipelineId, { stage, freight }),
    interval: untilFinished,
  });
}

/** Loads the commits between two freight. */
export function useComparison(
  pipelineId: string,
  { from, to }: { from: string; to: string },
): Polled<FreightChanges> {
  const api = useApi(promotionsApiRef);
  return usePolling({
    key: `${pipelineId} ${from} ${to}`,
    load: () => api.compareFreight(pipelineId, { from, to }),
    interval: untilFinished,
  });
}

/** The first read of a repository can take a minute. */
function untilFinished(data: FreightChanges | undefined): number | undefined {
  return data && !data.unfinished ? undefined : POLL_INTERVAL_MS;
}
