import {
  apiLimits,
  BoardStage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  isProblem,
  KnownAction,
  needsOverride,
} from '@promotions/backstage-plugin-promotions-common/engine';
import type { PromotionDraft } from '../PromoteDialog';
import { freezeState } from '../../model/freezeState';
import { snapshotOf } from '../../model/stageSnapshot';
import { useFindingSentence } from '../../ui/useFindingTexts';

/**
 * Prepares the dialog of an action. The problem that it fixes is the suggested
 * reason. A blocked rollback starts with the override, and so does keeping or
 * restoring a version during a freeze.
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
    const isFrozenRepair =
      (kind === 'keep' || kind === 'restore') &&
      stage.freezes.some(it => freezeState(it, new Date()).kind === 'open');
    return {
      stage: stage.name,
      freight,
      with: others.length > 0 ? others : undefined,
      isRollback: kind === 'rollBack' || kind === 'chooseVersion',
      breakGlass:
        kind === 'overrideMergeBlock' ||
        (override && isFrozenRepair) ||
        (decision && override && (!promote || needsOverride(decision))),
      reason: problem && sentenceOf(problem).slice(0, apiLimits.reason),
      ...snapshotOf(stage),
    };
  };
}
