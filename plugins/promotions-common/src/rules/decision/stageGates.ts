import { ACCESS, accessRule, listAccessProblems } from '../gates/access';
import { freezeRule } from '../gates/freeze';
import {
  EVALUATION_CLASSES,
  EvaluationClass,
  GateResult,
  GateContext,
  GateRule,
} from '../gates/GateRule';
import { ruleOf } from '../gates/ruleOf';
import { blockingSetup, setupRule, SetupSnapshot } from '../gates/setup';
import {
  AccessProblem,
  Freeze,
  Gate,
  PipelineSnapshot,
  RequirementKind,
  Stage,
} from '../../model';
import { own } from '../../lib/own';
import { freezeFingerprint, gateFingerprint } from './fingerprint';

/** A gate or freeze of a stage, with the ID of its requirement. */
export interface StageGate {
  /** ID of the requirement. Unique within the stage. */
  readonly id: string;
  readonly kind: RequirementKind;
  /** Unset for a freeze, and for the check of the stage's setup. */
  readonly gate?: Gate;
  readonly freeze?: Freeze;
  /** Set if only a change of the configuration can meet it. */
  readonly accessProblem?: AccessProblem;
  /** Name of the policy that adds it. */
  readonly policy?: string;
  /** Binds overrides and check results to this version of the gate. */
  readonly fingerprint: string;
}

/** A gate of any kind, bound to its rule. */
export interface RuledGate extends StageGate {
  readonly class: EvaluationClass;
  readonly sameForAllFreight: boolean;
  /** Set if the gate does not apply, and is therefore met. */
  readonly isWaived?: boolean;
  readonly evaluate: (context: GateContext) => GateResult;
  /** Evaluates only the status, without a message. */
  readonly probe?: (
    context: GateContext,
  ) => Pick<GateResult, 'status' | 'until'>;
}

/** IDs of the availability requirements. */
const RESERVED = ['origin', 'rejected', 'upstream', 'soak'];

/**
 * Returns a stage's gates in evaluation order. Within each class, the
 * document's gates come first, then those from policies, then freezes.
 */
export function stageGates(
  snapshot: SetupSnapshot &
    Pick<
      PipelineSnapshot,
      'mandatoryGates' | 'freezes' | 'accessProblems' | 'trainMembers'
    >,
  stage: Stage,
): StageGate[] {
  return ruledGates(snapshot, stage);
}

/** Like {@link stageGates}, but includes the rules. */
export function ruledGates(
  snapshot: SetupSnapshot &
    Pick<
      PipelineSnapshot,
      'mandatoryGates' | 'freezes' | 'accessProblems' | 'trainMembers'
    >,
  stage: Stage,
): RuledGate[] {
  const taken = new Set(RESERVED);
  const setup = blockingSetup(snapshot, stage);
  const all = [
    ...stage.gates.map(gate =>
      fromGate(snapshot, unique(gate.name, taken), gate),
    ),
    ...(own(snapshot.mandatoryGates, stage.name) ?? []).map(
      ({ policy, gate }) =>
        fromGate(
          snapshot,
          unique(`${policy}/${gate.name}`, taken),
          gate,
          policy,
        ),
    ),
    ...(own(snapshot.freezes, stage.name) ?? []).map(freeze =>
      fromFreeze(unique(`freeze/${freeze.name}`, taken), freeze),
    ),
    ...listAccessProblems(snapshot, stage.name).map(problem =>
      fromAccessProblem(unique(ACCESS, taken), problem),
    ),
    ...(setup ? [fromSetup(unique('setup', taken), setup)] : []),
  ];
  return EVALUATION_CLASSES.flatMap(group =>
    all.filter(gate => gate.class === group),
  );
}

/** Returns the gate with a constant result. */
export function waived(gate: RuledGate, result: GateResult): RuledGate {
  return {
    ...gate,
    isWaived: true,
    sameForAllFreight: true,
    evaluate: () => result,
    probe: undefined,
  };
}

/** Policies and freezes can share a name, so later ones get a number. */
function unique(id: string, taken: Set<string>): string {
  let free = id;
  for (let n = 2; taken.has(free); n++) {
    free = `${id}#${n}`;
  }
  taken.add(free);
  return free;
}

function fromGate(
  snapshot: Pick<PipelineSnapshot, 'trainMembers'>,
  id: string,
  gate: Gate,
  policy?: string,
): RuledGate {
  const rule = ruleOf(gate);
  return {
    id,
    kind: gate.kind,
    gate,
    ...(policy === undefined ? {} : { policy }),
    ...bindRule(
      gate,
      policy === undefined ? rule : (rule.mandatory ?? rule),
      snapshot,
    ),
    // Hashed lazily.
    get fingerprint() {
      return gateFingerprint(gate);
    },
  };
}

function fromFreeze(id: string, freeze: Freeze): RuledGate {
  return {
    id,
    kind: 'freeze',
    freeze,
    ...bindRule(freeze, freezeRule),
    get fingerprint() {
      return freezeFingerprint(freeze);
    },
  };
}

/** As a `check`, it can be overridden, and does not stop a rollback. */
function fromSetup(id: string, message: string): RuledGate {
  return {
    id,
    kind: 'check',
    fingerprint: 'setup',
    ...bindRule(message, setupRule),
  };
}

function fromAccessProblem(id: string, problem: AccessProblem): RuledGate {
  return {
    id,
    kind: 'check',
    accessProblem: problem,
    fingerprint: ACCESS,
    ...bindRule(problem, accessRule),
  };
}

function bindRule<T>(
  spec: T,
  rule: GateRule<T>,
  snapshot: Pick<PipelineSnapshot, 'trainMembers'> = {},
): Pick<RuledGate, 'class' | 'sameForAllFreight' | 'evaluate' | 'probe'> {
  return {
    class: rule.class,
    sameForAllFreight: rule.sameForAllFreight?.(spec, snapshot) ?? false,
    evaluate: context => rule.evaluate(spec, context),
    probe: rule.probe?.bind(rule, spec),
  };
}
