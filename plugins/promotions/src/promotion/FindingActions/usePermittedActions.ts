import { useApi } from '@backstage/core-plugin-api';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { usePolling } from '../../data/usePolling';
import { fetchJointDecision } from '../../model/freightSets';
import { isDeadEnd } from '../../model/overrides';
import { useMayRollBack } from './useMayRollBack';
import { automationActions } from '../../model/automationActions';
import { ButtonAction } from '../../model/findings';

const POLL_INTERVAL_MS = 30_000;

/** The actions that promote a version whose decision is not on the board. */
const REPEATS: Array<ButtonAction['button']> = ['keep', 'restore', 'again'];

/**
 * Selects the actions that the user may take. The first action of the first
 * finding is the primary one, unless it is blocked and cannot be requested.
 */
export function usePermittedActions(
  pipelineId: string,
  stage: BoardStage | undefined,
  actions: ButtonAction[],
) {
  const api = useApi(promotionsApiRef);
  const mayRollBack = useMayRollBack(stage);
  const may: Partial<Record<ButtonAction['button'], boolean>> = {
    rollback: mayRollBack,
    choose: mayRollBack,
    merge: true,
    retract: stage?.permissions.retract === true,
    allowMerge: stage?.permissions.override,
    abort: stage?.permissions.abort,
    resume: stage && automationActions(stage).resume.length > 0,
  };
  const permitted = actions.filter(
    ({ button }) => may[button] ?? stage?.permissions.promote,
  );
  const first = permitted.at(0);
  const target = { stage: stage?.name ?? '', freight: first?.freight ?? [] };
  const enabled = first !== undefined && REPEATS.includes(first.button);
  const { data } = usePolling({
    key: JSON.stringify([pipelineId, target, enabled]),
    enabled,
    load: () => fetchJointDecision(api, pipelineId, target),
    interval: POLL_INTERVAL_MS,
  });
  const decision = first?.kind === 'rollBack' ? stage?.rollback : data;
  const deadEnd = decision && isDeadEnd(decision) ? decision : undefined;
  const primary = first?.isFirst && !deadEnd ? first : undefined;
  return { permitted, primary, deadEnd };
}
