import { useApi } from '@backstage/core-plugin-api';
import { Page } from '@promotions/backstage-plugin-promotions-common';
import { TypedTimelineEntry } from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { Pages, usePages } from '../../data/usePages';
import { useSignalledRefresh } from '../../data/useSignalledRefresh';

const PAGE_SIZE = 20;

/** Polls the timeline of a pipeline or stage, newest first. */
export function useTimeline(
  pipelineId: string,
  filter: { stage?: string; freight?: string },
): Pages<TypedTimelineEntry> {
  const api = useApi(promotionsApiRef);
  const { stage, freight } = filter;
  const pages = usePages(
    query =>
      api.listTimeline(pipelineId, { ...query, stage, freight }) as Promise<
        Page<TypedTimelineEntry>
      >,
    { key: JSON.stringify([pipelineId, stage, freight]), size: PAGE_SIZE },
  );
  useSignalledRefresh(pipelineId, pages.refresh);
  return pages;
}
