import { hotfixStatus, scopedGate } from './hotfix';
import { assessAvailability } from '../availability/assess';
import { availabilityRequirements } from '../availability/requirements';
import { toArtifactWait } from '../availability/missingArtifacts';
import { findAwaitedArtifacts } from './awaitedArtifacts';
import { listAccessProblems } from '../gates/access';
import { EVALUATION_CLASSES, GateContext } from '../gates/GateRule';
import {
  FreightWithStatus,
  Override,
  Requirement,
  RequirementKind,
  Stage,
} from '../../model';
import { isStale } from '../releasePlan/binding';
import { GateEvaluator, Purpose } from './GateEvaluator';
import { withStaleOverrides } from './overrides';
import { directionOf, gateFor, returnsTo } from './returning';
import { SharedGates } from './SharedGates';
import { SnapshotIndex } from '../lookup/SnapshotIndex';
import { ruledGates } from './stageGates';

/** The gate evaluators of a stage. */
export interface StageEvaluators {
  index: SnapshotIndex;
  stage: Stage;
  /** In evaluation order. */
  gates: readonly GateEvaluator[];
  /** The gates whose result is the same for all freight. */
  shared: SharedGates;
  /** All gates, split so that cheap and selective ones run first. */
  cheapestFirst: {
    cheap: readonly GateEvaluator[];
    rest: readonly GateEvaluator[];
  };
  /** Whether any gate needs to know who requested the promotion. */
  needsRequester: boolean;
  isReturn: boolean;
}

/** By stage, then by the direction and hotfix status of the freight. */
type EvaluatorCache = Map<Stage, Map<string, StageEvaluators>>;

/** Cached with the snapshot, so that shared gates are evaluated once. */
const caches = new WeakMap<SnapshotIndex, EvaluatorCache>();

/** Returns the gates that the freight must pass to enter the stage. */
export function stageEvaluators(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): StageEvaluators {
  const direction = directionOf(index, stage, freight);
  const hotfix = hotfixStatus(index, stage, freight);
  const isRollback =
    listAccessProblems(index.snapshot, stage.name).length > 0 &&
    returnsTo(index.snapshot, stage.name, freight);
  const course = isRollback ? `${direction} rollback` : direction;
  const key = freight.via
    ? `${course} ${hotfix.isHotfix} ${hotfix.reason}`
    : course;
  let byStage = caches.get(index);
  if (!byStage) {
    byStage = new Map();
    caches.set(index, byStage);
  }
  let variants = byStage.get(stage);
  if (!variants) {
    variants = new Map();
    byStage.set(stage, variants);
  }
  let evaluators = variants.get(key);
  if (!evaluators) {
    const gates = ruledGates(index.snapshot, stage).map(
      gate =>
        new GateEvaluator(
          gateFor(direction, scopedGate(hotfix, gate), isRollback),
        ),
    );
    evaluators = {
      index,
      stage,
      gates,
      cheapestFirst: {
        cheap: gates.filter(isCheap),
        rest: gates.filter(evaluator => !isCheap(evaluator)),
      },
      shared: new SharedGates(gates),
      needsRequester: gates.some(({ gate }) => gate.class === 'people'),
      isReturn: direction === 'back',
    };
    variants.set(key, evaluators);
  }
  return evaluators;
}

/** Shared results are cached, and approvals are a simple lookup. */
function isCheap({ gate }: GateEvaluator): boolean {
  return gate.sameForAllFreight || gate.class === 'people';
}

/**
 * Evaluates the requirements for one freight and stage at any point in time.
 */
export class FreightEvaluator {
  readonly #evaluators: StageEvaluators;
  readonly #freight: FreightWithStatus;
  readonly #requestedBy: string | undefined;
  readonly #overrides: readonly Override[] | undefined;
  readonly #staleOverrides: readonly Override[] | undefined;

  /**
   * @param requestedBy - Entity ref of the requester.
   * @param hasFixedPlan - Selects the overrides that an edit cannot make stale.
   */
  constructor(
    evaluators: StageEvaluators,
    freight: FreightWithStatus,
    requestedBy: string | undefined,
    hasFixedPlan?: (override: Override) => boolean,
  ) {
    this.#evaluators = evaluators;
    this.#freight = freight;
    this.#requestedBy = requestedBy;
    const { index, stage } = evaluators;
    const overrides = index.overrides(stage.name)?.get(freight.id);
    const stale = overrides?.filter(
      item => !hasFixedPlan?.(item) && isStale(index.snapshot, item),
    );
    this.#overrides = overrides?.filter(item => !stale?.includes(item));
    this.#staleOverrides = stale;
  }

  /**
   * Evaluates availability, then the gates class by class. Classes after an
   * unmet one are skipped, except approvals: users can approve as soon as only
   * waiting keeps the freight unavailable. A waived gate is never skipped,
   * because it would then look as if it could still block.
   *
   * @param now - Epoch milliseconds.
   * @param purpose - With `probe`, messages may be empty or outdated.
   */
  requirementsAt(now: number, purpose: Purpose): Requirement[] {
    const { index, stage, gates } = this.#evaluators;
    const freight = this.#freight;
    const facts = assessAvailability(stage, freight, now, index.rejections());
    const requirements = availabilityRequirements(stage, freight, facts, now);
    const awaited = findAwaitedArtifacts(index, stage, freight);
    if (awaited.length > 0 && requirements[0].status === 'Met') {
      requirements[0] = toArtifactWait(freight, awaited);
    }
    if (gates.length === 0) {
      return requirements;
    }
    const context = this.#context(now, facts.availableFrom);
    let met = facts.available;
    let currentClass: string = EVALUATION_CLASSES[0];
    let open = true;
    const acceptsApprovals = requirements.every(
      ({ status }) => status !== 'Unmet',
    );
    for (const evaluator of gates) {
      const { id, class: group, isWaived } = evaluator.gate;
      if (group !== currentClass) {
        currentClass = group;
        // A check, such as that of a signature, would fail without the artifact.
        open = open && met && !(group === 'checks' && awaited.length > 0);
      }
      context.id = id;
      const shouldEvaluate =
        open || isWaived || (group === 'people' && acceptsApprovals);
      const requirement = shouldEvaluate
        ? evaluator.evaluate(context, this.#overrides, purpose)
        : evaluator.notEvaluated;
      met =
        met &&
        (requirement.status === 'Met' ||
          requirement.status === 'Overridden' ||
          // A train must know the results of the later classes before it starts.
          requirement.details?.awaitsTrain === true);
      requirements.push(
        this.#staleOverrides && purpose === 'full'
          ? withStaleOverrides(
              requirement,
              evaluator.gate,
              this.#staleOverrides,
              context,
            )
          : requirement,
      );
    }
    return requirements;
  }

  /** Evaluates the gates of these kinds, whether or not earlier ones are met. */
  requirementsOfKinds(kinds: RequirementKind[], now: number): Requirement[] {
    const context = this.#context(now, Infinity);
    return this.#evaluators.gates
      .filter(({ gate }) => kinds.includes(gate.kind))
      .map(it => it.evaluate(context, this.#overrides, 'full'));
  }

  /**
   * Fast check for the Eligible verdict. Builds no messages, runs cheap gates
   * first and stops at the first that is not met.
   */
  isEligibleAt(now: number): boolean {
    const { index, stage, cheapestFirst } = this.#evaluators;
    // None of these gates uses `availableFrom`.
    const context = this.#context(now, Infinity);
    if (!this.#passes(cheapestFirst.cheap, context)) {
      return false;
    }
    const facts = assessAvailability(
      stage,
      this.#freight,
      now,
      index.rejections(),
    );
    context.availableFrom = facts.availableFrom;
    return (
      facts.available &&
      findAwaitedArtifacts(index, stage, this.#freight).length === 0 &&
      this.#passes(cheapestFirst.rest, context)
    );
  }

  #passes(evaluators: readonly GateEvaluator[], context: GateContext): boolean {
    for (const evaluator of evaluators) {
      context.id = evaluator.gate.id;
      if (!evaluator.isPassed(context, this.#overrides)) {
        return false;
      }
    }
    return true;
  }

  /** See {@link SharedGates.metFrom}. */
  sharedMetFrom(now: number): number {
    const context = this.#context(now, Infinity);
    return this.#evaluators.shared.metFrom(context, this.#overrides);
  }

  #context(now: number, availableFrom: number): GateContext {
    const { index, stage, isReturn } = this.#evaluators;
    return {
      index,
      stage,
      freight: this.#freight,
      now,
      id: '',
      availableFrom,
      requestedBy: this.#requestedBy,
      isReturn,
    };
  }
}
