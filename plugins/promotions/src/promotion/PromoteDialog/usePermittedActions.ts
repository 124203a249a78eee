import { useApi } from '@backstage/core-plugin-api';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { StageAction } from '@promotions/backstage-plugin-promotions-common/engine';
import { promotionsApiRef } from '../../api';
import { usePolling } from '../../data/usePolling';
import { fetchJointDecision } from '../../model/freightSets';
import { isDeadEnd } from '../../model/overrides';
import { useMayRollBack } from './useMayRollBack';

const POLL_INTERVAL_MS = 30_000;

/** The actions that promote a version whose decision is not on the board. */
const REPEATS: Array<StageAction['kind']> = ['keep', 'restore', 'promoteAgain'];

/**
 * Selects the actions that the user may take. The first is the primary one,
 * unless it is blocked and cannot be requested.
 */
export function usePermittedActions(
  pipelineId: string,
  stage: BoardStage | undefined,
  actions: StageAction[],
) {
  const api = useApi(promotionsApiRef);
  const mayRollBack = useMayRollBack(stage);
  const permitted = actions.filter(({ kind }) =>
    kind === 'rollBack'
      ? mayRollBack
      : kind === 'merge' ||
        stage?.permissions[kind === 'abort' ? kind : 'promote'],
  );
  const first = permitted.at(0);
  const target = { stage: stage?.name ?? '', freight: first?.freight ?? [] };
  const enabled = first !== undefined && REPEATS.includes(first.kind);
  const { data } = usePolling({
    key: JSON.stringify([pipelineId, target, enabled]),
    enabled,
    load: () => fetchJointDecision(api, pipelineId, target),
    interval: POLL_INTERVAL_MS,
  });
  const decision = first?.kind === 'rollBack' ? stage?.rollback : data;
  const deadEnd = decision && isDeadEnd(decision) ? decision : undefined;
  return { permitted, primary: deadEnd ? undefined : first, deadEnd };
}
