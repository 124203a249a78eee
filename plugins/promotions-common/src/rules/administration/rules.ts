import { FilterPredicate } from '@backstage/filter-predicates';
import {
  AutoPromotion,
  AutoRollback,
  DEFAULT_ROLLBACK_TRIGGERS,
  Freeze,
  FreezeScope,
  MandatoryGate,
  Policy,
  ROLLBACK_TRIGGERS,
  Stage,
} from '../../model';
import { own } from '../../lib/own';
import { toEntityFilter } from '../../model/entityFilter';
import { matchesGlob } from '../../lib/glob';
import { withOwnerSpelling } from './ownerSpelling';
import { withFormerNames } from './renames';
import { selectsEntity, selectsStage } from './selection';

const EVIDENCE_WAIVERS = [
  'allowIdleUpstream',
  'allowUnwatchedUpstream',
] as const;

const DEFAULT_GRACE_PERIOD_MS = 60_000;

/** The policy settings and freezes that apply to one stage of one entity. */
export interface StageRules {
  autoPromotion: AutoPromotion;
  autoRollback: AutoRollback;
  mandatoryGates: MandatoryGate[];
  freezes: Freeze[];
}

export type RuledStage = Pick<
  Stage,
  'name' | 'labels' | 'environment' | 'formerNames'
>;

/**
 * Resolves the policies and freezes that apply to a stage. For automatic
 * promotion and automatic rollback, the first matching policy that sets the
 * option wins; both default to off. The gates of all matching policies are
 * mandatory. A renamed stage gets the strictest result of all its names.
 *
 * @param options - `policies` in evaluation order; `entity` holds the stored
 * fields of the entity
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
 * Like {@link rulesFor}, but evaluates the entity filters only once for all
 * stages of the entity.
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
    const byName = underEveryName(stage).map(named =>
      policies.filter(policy => coversStage(policy, named)),
    );
    const optOuts = byName.map(optOutOf);
    return {
      autoPromotion: {
        ...strictest(byName.map(autoPromotionOf)),
        ...(optOuts.every(it => it.overwriteOutsideChanges) && optOuts[0]),
        ...Object.fromEntries(
          EVIDENCE_WAIVERS.filter(key =>
            byName.every(it => waives(it, key)),
          ).map(key => [key, true]),
        ),
      },
      autoRollback: combineRollbacks(byName.map(autoRollbackOf)),
      mandatoryGates: policies
        .filter(policy => restricts(policy, stage))
        .flatMap(policy =>
          policy.gates.map(gate => ({ policy: policy.name, gate })),
        ),
      freezes: freezes.filter(freeze => restricts(freeze, stage)),
    };
  };
}

/** Returns the stages of the entity that the rule applies to. */
export function matchingStages<T extends RuledStage>(
  scope: FreezeScope,
  entity: Record<string, unknown>,
  stages: readonly T[],
): T[] {
  const covered = stages.filter(stage => restricts(scope, stage));
  return covered.length > 0 && selects(scope, entity) ? covered : [];
}

function selects(rule: FreezeScope, entity: Record<string, unknown>): boolean {
  const scope = withFormerNames(rule, entity);
  // The predicate was validated when the rule was created.
  const predicate = withOwnerSpelling(scope.entities, entity);
  return (
    selectsEntity(scope.selection, entity) &&
    toEntityFilter(predicate as FilterPredicate | undefined)(entity)
  );
}

/**
 * Returns the stage, and a copy for each former name. Rules are resolved for all of them, so
 * that renaming a stage neither gains automation nor removes a restriction.
 */
function underEveryName(stage: RuledStage): RuledStage[] {
  return [
    stage,
    ...(stage.formerNames ?? []).map(name => ({ ...stage, name })),
  ];
}

function restricts(scope: FreezeScope, stage: RuledStage): boolean {
  return underEveryName(stage).some(named => coversStage(scope, named));
}

function strictest<T extends AutoPromotion>(settings: T[]): T {
  return (
    settings.find(it => !it.enabled) ??
    settings.find(it => it.maxAutoChange === 'patch') ??
    settings.find(it => it.maxAutoChange) ??
    settings[0]
  );
}

/**
 * Combines the settings for all names of a stage. A kind of failure starts a
 * rollback only if it does so under every name.
 */
function combineRollbacks(settings: AutoRollback[]): AutoRollback {
  const setting = strictest(settings);
  if (!setting.enabled || !settings.some(it => it.triggers)) {
    return setting;
  }
  const triggers = ROLLBACK_TRIGGERS.filter(trigger =>
    settings.every(it =>
      (it.triggers ?? DEFAULT_ROLLBACK_TRIGGERS).includes(trigger),
    ),
  );
  return triggers.length > 0
    ? { ...setting, triggers }
    : { enabled: false, policy: setting.policy };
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
    ? {
        enabled: policy.autoPromotion === true,
        policy: policy.name,
        ...(policy.maxAutoChange && { maxAutoChange: policy.maxAutoChange }),
      }
    : { enabled: false };
}

/**
 * Whether an evidence waiver, such as `allowIdleUpstream`, is set. Only the policy that enables
 * automatic promotion can set it.
 */
function waives(
  policies: readonly Policy[],
  key: (typeof EVIDENCE_WAIVERS)[number],
): boolean {
  const policy = policies.find(each => each.autoPromotion !== undefined);
  return Boolean(policy?.autoPromotion && policy[key]);
}

/**
 * Resolves `overwriteOutsideChanges` from the policy that enables automatic promotion or, if
 * there is none, from the one that enables automatic rollback.
 */
function optOutOf(
  policies: readonly Policy[],
): Pick<AutoPromotion, 'overwriteOutsideChanges'> {
  const [policy] = (['autoPromotion', 'autoRollback'] as const).flatMap(key => {
    const first = policies.find(each => each[key] !== undefined);
    return first?.[key] ? first : [];
  });
  return policy?.overwriteOutsideChanges
    ? { overwriteOutsideChanges: true }
    : {};
}

function autoRollbackOf(policies: readonly Policy[]): AutoRollback {
  const policy = policies.find(each => each.autoRollback !== undefined);
  if (!policy?.autoRollback) {
    return { enabled: false, ...(policy && { policy: policy.name }) };
  }
  const { name, rollbackGracePeriod = DEFAULT_GRACE_PERIOD_MS } = policy;
  return {
    enabled: true,
    policy: name,
    gracePeriod: rollbackGracePeriod,
    ...(policy.rollbackOn && { triggers: policy.rollbackOn }),
  };
}
