import {
  apiLimits,
  BoardStage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  isProblem,
  KnownAction,
  needsOverride,
} from '@promotions/backstage-plugin-promotions-common/pages';
import type { PromotionDraft } from '../PromoteDialog';
import { snapshotOf } from '../../model/stageSnapshot';
import { useFindingSentence } from '../../ui/useFindingTexts';

/**
 * Prepares the dialog of an action. The problem that it fixes is the suggested
 * reason. A blocked rollback starts with the override. The board has no decision
 * for keeping or restoring a version, so the dialog's dry run decides that.
 */
export function useActionDraft(
  stage: BoardStage,
  nameOf: (freight: string) => string,
) {
  const sentenceOf = useFindingSentence(stage, nameOf);
  return ({
    kind,
    freight: [freight, ...others],
  }: Pick<KnownAction, 'kind' | 'freight'>): PromotionDraft => {
    const problems = findingsOf(stage).filter(isProblem);
    const problem =
      problems.find(({ actions }) => actions.some(it => it.kind === kind)) ??
      problems.at(0);
    const decision = kind === 'rollBack' ? stage.rollback : undefined;
    const { promote, override } = stage.permissions;
    return {
      stage: stage.name,
      freight,
      with: others.length > 0 ? others : undefined,
      isRollback: kind === 'rollBack' || kind === 'chooseVersion',
      breakGlass:
        kind === 'overrideMergeBlock' ||
        (decision && override && (!promote || needsOverride(decision))),
      overridesIfNeeded: ['keep', 'restore', 'promoteServing'].includes(kind),
      reason: problem && sentenceOf(problem).slice(0, apiLimits.reason),
      ...snapshotOf(stage),
    };
  };
}
