import {
  BoardStage,
  Condition,
  PromotionPhase,
  RequirementStatus,
  StepState,
  TargetState,
  TaskState,
  Verdict,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  goodStatus,
  isFailing,
  isPresentRollback,
  isRollback,
  StageTone,
  targetHealth,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { FreezeState } from './freezeState';

/**
 * Visual category of a status. Each has its own icon. Red and green are reserved
 * for health and for the results of work that ran, so requirements and users'
 * decisions use `met` and `warning`.
 */
export type Tone = StageTone | 'met';

function conditionTone(
  condition: Pick<Condition, 'type' | 'status' | 'reason'>,
): Tone {
  const good = goodStatus(condition);
  if (isRollback(condition)) {
    return isPresentRollback(condition) ? 'warning' : 'neutral';
  }
  if (good === undefined) {
    return 'info';
  }
  switch (condition.status) {
    case 'True':
      return good === 'True' ? 'success' : 'warning';
    case 'False':
      return isFailing(condition) ? 'danger' : 'success';
    case 'Unknown':
      return 'waiting';
    default:
      return 'neutral';
  }
}

export function isHealthCheck(
  { healthy = ['Healthy'] }: Pick<BoardStage, 'healthy'>,
  { type }: Pick<Condition, 'type'>,
): boolean {
  return healthy.includes(type);
}

/**
 * Returns the freight that a condition is about, unless it is current. Health
 * belongs to the target, whichever version it runs.
 */
export function otherFreightOf(
  stage: Pick<BoardStage, 'current' | 'healthy'>,
  condition: Pick<Condition, 'type' | 'freight'>,
): string | undefined {
  const { freight } = condition;
  return isHealthCheck(stage, condition) ||
    stage.current.some(entry => entry.freight === freight)
    ? undefined
    : freight;
}

/** A result about another version, or a failure in an empty stage, is neutral. */
export function stageConditionTone(
  stage: Pick<BoardStage, 'current' | 'healthy'>,
  condition: Pick<Condition, 'type' | 'status' | 'reason' | 'freight'>,
): Tone {
  if (goodStatus(condition) === 'True' && otherFreightOf(stage, condition)) {
    return 'neutral';
  }
  const tone = conditionTone(condition);
  return tone === 'danger' && stage.current.length === 0 ? 'neutral' : tone;
}

/** Returns how a current condition is shown: like the finding that names it, if any. */
export function conditionResult(stage: BoardStage, condition: Condition) {
  const { type, target } = condition;
  const finding = findingsOf(stage).find(({ cause }) =>
    cause.conditions?.some(it => it.type === type && it.target === target),
  );
  const status =
    isHealthCheck(stage, condition) && targetHealth(condition) === 'healthy'
      ? 'True'
      : condition.status;
  const tone: Tone =
    finding?.tone ?? stageConditionTone(stage, { ...condition, status });
  return { condition, finding, status, tone };
}

export function taskTone(state: TaskState): Tone {
  switch (state) {
    case 'Succeeded':
      return 'success';
    case 'Failed':
      return 'danger';
    case 'Warning':
      return 'warning';
    case 'Progressing':
      return 'info';
    case 'Pending':
    case 'Unknown':
      return 'waiting';
    default:
      return 'neutral';
  }
}

export function targetTone(state: TargetState | undefined): Tone {
  if (!state) {
    return 'neutral';
  }
  if (state.phase === 'Failed') {
    return 'danger';
  }
  if (state.drift) {
    return 'warning';
  }
  return state.phase === 'Succeeded' ? 'success' : 'info';
}

export function phaseTone(phase: PromotionPhase): Tone {
  switch (phase) {
    case 'Succeeded':
      return 'success';
    case 'Failed':
    case 'Errored':
      return 'danger';
    case 'Aborted':
      return 'warning';
    case 'Running':
      return 'info';
    default:
      return 'waiting';
  }
}

/** A pending step is neutral, because it waits only for earlier steps. */
export function stepTone(state: StepState): Tone {
  return state === 'Pending' || state === 'Skipped'
    ? 'neutral'
    : phaseTone(state);
}

export function requirementTone(status: RequirementStatus): Tone {
  switch (status) {
    case 'Met':
      return 'met';
    case 'Waiting':
      return 'waiting';
    case 'Unmet':
    case 'Overridden':
      return 'warning';
    default:
      return 'neutral';
  }
}

export function verdictTone(verdict: Verdict): Tone {
  switch (verdict) {
    case 'Eligible':
      return 'met';
    case 'Blocked':
      return 'warning';
    default:
      return 'waiting';
  }
}

export function freezeTone(kind: FreezeState['kind']): Tone {
  switch (kind) {
    case 'open':
      return 'warning';
    case 'later':
      return 'waiting';
    default:
      return 'neutral';
  }
}
