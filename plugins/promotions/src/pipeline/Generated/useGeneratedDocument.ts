import { useApi } from '@backstage/core-plugin-api';
import {
  GeneratedDocument,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../../api';
import { usePolling } from '../../data/usePolling';
import { isGenerated } from '../../model/generated';

/** A new document loads at once; polling only updates the unmatched Applications. */
const POLL_INTERVAL_MS = 30_000;

/** Undefined unless the pipeline is generated, and the user may read all its stages. */
export function useGeneratedDocument(
  pipeline: PipelineSummary,
): GeneratedDocument | undefined {
  const api = useApi(promotionsFleetApiRef);
  const enabled = isGenerated(pipeline);
  const { data } = usePolling({
    key: pipeline.id,
    revision: pipeline.document.inForceSince,
    enabled,
    load: () => api.getGeneratedDocument(pipeline.id),
    interval: POLL_INTERVAL_MS,
  });
  return enabled ? data : undefined;
}
