import { FilterPredicate } from '@backstage/filter-predicates';
import {
  AutoPromotion,
  AutoRollback,
  Freeze,
  FreezeScope,
  MandatoryGate,
  Policy,
  Stage,
} from '../model';
import { own } from '../support/own';
import { toEntityFilter } from './entityFilter';
import { matchesGlob } from './glob';
import { withOwnerSpelling } from './ownerSpelling';
import { selectsEntity, selectsStage } from './selection';

const DEFAULT_GRACE_PERIOD_MS = 60_000;

/**
 * What administrators say about one stage of one entity.
 *
 * @public
 */
export interface StageRules {
  autoPromotion: AutoPromotion;
  autoRollback: AutoRollback;
  mandatoryGates: MandatoryGate[];
  freezes: Freeze[];
}

/** @public */
export type RuledStage = Pick<Stage, 'name' | 'labels' | 'environment'>;

/**
 * Policies and freezes that are meant for the stage. Of the policies that say
 * something about automatic promotion the first that matches decides, so it is
 * for rollback; where none says anything it is off. Gates of all that match
 * are mandatory.
 *
 * @param options - `policies` in the order in which they are asked; `entity`
 * as far as it is stored
 * @public
 */
export function rulesFor(options: {
  policies: readonly Policy[];
  freezes: readonly Freeze[];
  entity: Record<string, unknown>;
  stage: RuledStage;
}): StageRules {
  return rulesForEntity(options)(options.stage);
}

/**
 * As {@link rulesFor}, for many stages of one entity, which is looked at once.
 *
 * @public
 */
export function rulesForEntity(options: {
  policies: readonly Policy[];
  freezes: readonly Freeze[];
  entity: Record<string, unknown>;
}): (stage: RuledStage) => StageRules {
  const { entity } = options;
  const policies = options.policies.filter(rule => selects(rule, entity));
  const freezes = options.freezes.filter(rule => selects(rule, entity));
  return stage => {
    const matching = policies.filter(policy => coversStage(policy, stage));
    return {
      autoPromotion: autoPromotionOf(matching),
      autoRollback: autoRollbackOf(matching),
      mandatoryGates: matching.flatMap(policy =>
        policy.gates.map(gate => ({ policy: policy.name, gate })),
      ),
      freezes: freezes.filter(freeze => coversStage(freeze, stage)),
    };
  };
}

/**
 * The stages of the entity that the rule is meant for.
 *
 * @public
 */
export function matchingStages<T extends RuledStage>(
  scope: FreezeScope,
  entity: Record<string, unknown>,
  stages: readonly T[],
): T[] {
  const covered = stages.filter(stage => coversStage(scope, stage));
  return covered.length > 0 && selects(scope, entity) ? covered : [];
}

function selects(scope: FreezeScope, entity: Record<string, unknown>): boolean {
  // The predicate was validated when the rule was created.
  const predicate = withOwnerSpelling(scope.entities, entity);
  return (
    selectsEntity(scope.selection, entity) &&
    toEntityFilter(predicate as FilterPredicate | undefined)(entity)
  );
}

function coversStage(scope: FreezeScope, stage: RuledStage): boolean {
  const { environments } = scope;
  return (
    (environments === undefined ||
      (stage.environment !== undefined &&
        environments.includes(stage.environment))) &&
    selectsStage(scope.selection, stage) &&
    scope.stages.some(glob => matchesGlob(glob, stage.name)) &&
    Object.entries(scope.labels).every(
      ([label, value]) => own(stage.labels, label) === value,
    )
  );
}

function autoPromotionOf(policies: readonly Policy[]): AutoPromotion {
  const policy = policies.find(each => each.autoPromotion !== undefined);
  return policy
    ? { enabled: policy.autoPromotion === true, policy: policy.name }
    : { enabled: false };
}

function autoRollbackOf(policies: readonly Policy[]): AutoRollback {
  const policy = policies.find(each => each.autoRollback !== undefined);
  if (!policy?.autoRollback) {
    return { enabled: false, ...(policy && { policy: policy.name }) };
  }
  const { name, rollbackGracePeriod = DEFAULT_GRACE_PERIOD_MS } = policy;
  return { enabled: true, policy: name, gracePeriod: rollbackGracePeriod };
}
