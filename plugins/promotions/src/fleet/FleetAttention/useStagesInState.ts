import { useApi } from '@backstage/core-plugin-api';
import {
  MatrixQuery,
  MatrixRow,
  MatrixStage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  MatrixState,
  matrixStatesOf,
  pipelineStatesOf,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsFleetApiRef } from '../../api';
import { Polled, usePolling } from '../../data/usePolling';

const POLL_INTERVAL_MS = 15_000;
/** Bounds the cost of a poll, also while thousands of pipelines match. */
const MAX_PIPELINES = 200;

export const NEEDS_ATTENTION: MatrixState[] = [
  'needsAttention',
  'invalidDocument',
];

const URGENT: MatrixState[] = ['unhealthy', 'stalled', 'abortedPartway'];

type StateQuery = Required<Pick<MatrixQuery, 'state'>> &
  Pick<MatrixQuery, 'mine'>;

export interface StagesInState {
  /** `stage` is absent if the pipeline matches as a whole. */
  items: Array<{ row: MatrixRow; stage?: MatrixStage }>;
  /** Whether more stages match. */
  more: boolean;
  /** Whether the backend is still indexing, so that stages may be missing. */
  catchingUp: boolean;
}

/** Polls the stages of the whole fleet that are in one of the given states. */
export function useStagesInState(query: StateQuery): Polled<StagesInState> {
  const api = useApi(promotionsFleetApiRef);
  const matches = (states: MatrixState[]) =>
    states.some(state => query.state.includes(state));
  return usePolling({
    key: JSON.stringify(query),
    load: async () => {
      const page = await api.getMatrix({ ...query, limit: MAX_PIPELINES });
      // Only the first page is loaded, sorted by name. It could be full of
      // paused pipelines and omit an outage, so request the urgent states
      // separately if there are more pages.
      const urgent =
        page.nextCursor && matches(['needsAttention'])
          ? await api.getMatrix({
              ...query,
              state: URGENT,
              limit: MAX_PIPELINES,
            })
          : undefined;
      const rows = [...page.items, ...(urgent?.items ?? [])];
      const unique = new Map(rows.map(row => [row.pipelineId, row]));
      return {
        items: [...unique.values()].flatMap(row => [
          ...row.cells
            .flatMap(cell => cell.stages)
            .filter(stage => matches(matrixStatesOf(stage)))
            .map(stage => ({ row, stage })),
          ...(matches(pipelineStatesOf(row)) ? [{ row }] : []),
        ]),
        more: page.nextCursor !== undefined,
        catchingUp: page.catchingUp ?? false,
      };
    },
    interval: POLL_INTERVAL_MS,
  });
}
