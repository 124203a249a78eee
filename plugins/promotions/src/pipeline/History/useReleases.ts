import { useRef, useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import {
  Page,
  StageRun,
  apiLimits,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { PromotionWithOutcome, releaseOf } from '../../model/release';
import { Pages, usePages } from '../../data/usePages';
import { useSignalledRefresh } from '../../data/useSignalledRefresh';

const PAGE_SIZE = 10;

/** Polls the releases of a pipeline or stage, newest first. */
export function useReleases(
  pipelineId: string,
  options: {
    stage?: string;
    /** Loads larger pages, because matches may be far down the list. */
    searching: boolean;
  },
): Pages<PromotionWithOutcome> & {
  /** Whether a recent version arrived without a promotion, as before a takeover. */
  hasExternal: boolean;
} {
  const api = useApi(promotionsApiRef);
  const { stage, searching } = options;
  const runs = useRef<Promise<Page<StageRun>>>();
  const [hasExternal, setHasExternal] = useState(false);
  const pages = usePages(
    async query => {
      // Request the stage runs once for all pages.
      if (!query.cursor || !runs.current) {
        runs.current = api.listRuns(pipelineId, {
          stage,
          limit: apiLimits.pageSize,
        });
      }
      const [page, runPage] = await Promise.all([
        api.listPromotions(pipelineId, { ...query, stage }),
        runs.current,
      ]);
      setHasExternal(runPage.items.some(run => !run.promotionId));
      const byPromotion = new Map(
        runPage.items.map(run => [run.promotionId, run]),
      );
      return {
        ...page,
        items: page.items.map(promotion =>
          releaseOf(promotion, byPromotion.get(promotion.id)),
        ),
      };
    },
    {
      key: JSON.stringify([pipelineId, stage]),
      size: searching ? apiLimits.pageSize : PAGE_SIZE,
    },
  );
  useSignalledRefresh(pipelineId, pages.refresh);
  return { ...pages, hasExternal };
}
