import { useApi } from '@backstage/core-plugin-api';
import {
  apiLimits,
  CurrentFreight,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import { TypedTimelineEntry } from '@promotions/backstage-plugin-promotions-common/pages';
import { useRef } from 'react';
import { promotionsApiRef } from '../../api';
import { Pages, usePages } from '../../data/usePages';
import { useSignalledRefresh } from '../../data/useSignalledRefresh';

const PAGE_SIZE = 20;

/** A stage run, with the timeline's record if another tool deployed its version. */
export interface RecordedRun {
  run: StageRun;
  external?: CurrentFreight['external'];
}

/**
 * Polls the stage runs of a pipeline or stage, newest first. Those without a
 * promotion are the releases of another tool. Only the newest page of the
 * timeline is read, so older releases have no `external`.
 */
export function useExternalReleases(
  pipelineId: string,
  options: { stage?: string; searching: boolean; enabled: boolean },
): Pages<RecordedRun> {
  const api = useApi(promotionsApiRef);
  const { stage, searching, enabled } = options;
  const timeline = useRef<TypedTimelineEntry[]>([]);
  const pages = usePages<RecordedRun>(
    async query => {
      if (!enabled) {
        return { items: [] };
      }
      const page = await api.listRuns(pipelineId, { ...query, stage });
      if (!query.cursor) {
        const limit = apiLimits.pageSize;
        const { items } = await api.listTimeline(pipelineId, { stage, limit });
        timeline.current = items as TypedTimelineEntry[];
      }
      const items = page.items.map(run => {
        const [external] = timeline.current.flatMap(entry =>
          entry.kind === 'stage.released' &&
          entry.stage === run.stage &&
          entry.freight === run.freight &&
          entry.data.since === run.startedAt
            ? [entry.data]
            : [],
        );
        return { run, external };
      });
      return { ...page, items };
    },
    {
      key: JSON.stringify([pipelineId, stage, enabled]),
      size: searching ? apiLimits.pageSize : PAGE_SIZE,
    },
  );
  useSignalledRefresh(enabled ? pipelineId : undefined, pages.refresh);
  return pages;
}
