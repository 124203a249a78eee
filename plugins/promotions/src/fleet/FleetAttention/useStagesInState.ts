import { useApi } from '@backstage/core-plugin-api';
import {
  MatrixQuery,
  MatrixRow,
  MatrixStage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  attentionIn,
  byUrgency,
  MatrixFinding,
  MatrixState,
  matrixStatesOf,
  pipelineStatesOf,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { promotionsFleetApiRef } from '../../api';
import { Polled, usePolling } from '../../data/usePolling';

const POLL_INTERVAL_MS = 15_000;
/** Bounds the cost of a poll, also while thousands of pipelines match. */
const MAX_PIPELINES = 200;

export type StateQuery = Required<Pick<MatrixQuery, 'state'>> &
  Pick<MatrixQuery, 'mine'>;

export interface StagesInState {
  /** `stage` is absent if the pipeline matches as a whole. `finding` is set by `perFinding`. */
  items: Array<{
    row: MatrixRow;
    stage?: MatrixStage;
    finding?: MatrixFinding;
  }>;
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
      return {
        items: page.items.flatMap(row => [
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

/** Lists each finding on which somebody must act, most urgent first. */
export function perFinding({ items }: StagesInState) {
  return items
    .flatMap(({ row, stage }) =>
      stage ? attentionIn(stage).map(finding => ({ row, stage, finding })) : [],
    )
    .sort((a, b) => byUrgency(a.finding, b.finding));
}
