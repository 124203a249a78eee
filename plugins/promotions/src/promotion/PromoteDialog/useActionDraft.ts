import {
  apiLimits,
  BoardStage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  needsOverride,
  StageAction,
  stageSituation,
} from '@promotions/backstage-plugin-promotions-common/engine';
import type { PromotionDraft } from '.';
import { snapshotOf } from '../../model/stageSnapshot';
import { useSituationText } from '../../ui/useSituationText';
import { isProblemTone } from '../../model/tones';

/**
 * Prepares the dialog of an action. The problem that it fixes is the suggested
 * reason, and a blocked rollback starts with the override.
 */
export function useActionDraft(
  stage: BoardStage,
  nameOf: (freight: string) => string,
) {
  const textOf = useSituationText(stage, nameOf);
  return ({
    kind,
    freight: [freight, ...others],
  }: StageAction): PromotionDraft => {
    const situation = stageSituation(stage, nameOf);
    const isProblem = isProblemTone(situation.tone);
    const decision = kind === 'rollBack' ? stage.rollback : undefined;
    const { promote, override } = stage.permissions;
    return {
      stage: stage.name,
      freight,
      with: others.length > 0 ? others : undefined,
      isRollback: kind === 'rollBack',
      breakGlass: decision && override && (!promote || needsOverride(decision)),
      reason: isProblem
        ? textOf(situation).slice(0, apiLimits.reason)
        : undefined,
      ...snapshotOf(stage),
    };
  };
}
