import { assessAvailability } from '../availability/assess';
import { availabilityRequirements } from '../availability/requirements';
import { EVALUATION_CLASSES, GateQuestion } from '../gates/GateRule';
import { FreightWithStatus, Override, Requirement, Stage } from '../model';
import { isStale } from '../releasePlan/binding';
import { GateAsker, Purpose } from './GateAsker';
import { withStaleOverrides } from './overrides';
import { Direction, directionOf, gateFor } from './returning';
import { SharedGates } from './SharedGates';
import { SnapshotIndex } from './SnapshotIndex';
import { ruledGates } from './stageGates';

/** The gate evaluators of a stage. */
export interface StageQuestions {
  index: SnapshotIndex;
  stage: Stage;
  /** In evaluation order. */
  gates: readonly GateAsker[];
  /** The gates whose result is the same for all freight. */
  shared: SharedGates;
  /** All gates, split so that cheap and selective ones run first. */
  quickestFirst: { known: readonly GateAsker[]; rest: readonly GateAsker[] };
  /** Whether any gate needs to know who requested the promotion. */
  asksPeople: boolean;
}

type QuestionCache = WeakMap<SnapshotIndex, Map<Stage, StageQuestions>>;

/** Cached with the snapshot, so that shared gates are evaluated once. */
const caches: Record<Direction, QuestionCache> = {
  forward: new WeakMap(),
  back: new WeakMap(),
  moved: new WeakMap(),
};

/** Returns the gates that the freight must pass to enter the stage. */
export function stageQuestions(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): StageQuestions {
  const direction = directionOf(index, stage, freight);
  const cache = caches[direction];
  let ofIndex = cache.get(index);
  if (!ofIndex) {
    ofIndex = new Map();
    cache.set(index, ofIndex);
  }
  let questions = ofIndex.get(stage);
  if (!questions) {
    const gates = ruledGates(index.snapshot, stage).map(
      gate => new GateAsker(gateFor(direction, gate)),
    );
    questions = {
      index,
      stage,
      gates,
      quickestFirst: {
        known: gates.filter(isKnown),
        rest: gates.filter(asker => !isKnown(asker)),
      },
      shared: new SharedGates(gates),
      asksPeople: gates.some(({ gate }) => gate.class === 'people'),
    };
    ofIndex.set(stage, questions);
  }
  return questions;
}

/** Shared results are cached, and approvals are a simple lookup. */
function isKnown({ gate }: GateAsker): boolean {
  return gate.sameForAllFreight || gate.class === 'people';
}

/**
 * Evaluates the requirements for one freight and stage at any point in time.
 */
export class FreightQuestions {
  readonly #questions: StageQuestions;
  readonly #freight: FreightWithStatus;
  readonly #requestedBy: string | undefined;
  readonly #overrides: readonly Override[] | undefined;
  readonly #staleOverrides: readonly Override[] | undefined;

  /** @param requestedBy - Entity ref of the requester. */
  constructor(
    questions: StageQuestions,
    freight: FreightWithStatus,
    requestedBy: string | undefined,
  ) {
    this.#questions = questions;
    this.#freight = freight;
    this.#requestedBy = requestedBy;
    const { index, stage } = questions;
    const overrides = index.overrides(stage.name)?.get(freight.id);
    const stale = overrides?.filter(one => isStale(index.snapshot, one));
    this.#overrides = overrides?.filter(one => !stale?.includes(one));
    this.#staleOverrides = stale;
  }

  /**
   * Evaluates availability, then the gates class by class. Classes after an
   * unmet one are skipped, except approvals: users can approve as soon as only
   * waiting keeps the freight unavailable.
   *
   * @param now - Epoch milliseconds.
   * @param purpose - With `probe`, messages may be empty or outdated.
   */
  requirementsAt(now: number, purpose: Purpose): Requirement[] {
    const { index, stage, gates } = this.#questions;
    const freight = this.#freight;
    const facts = assessAvailability(stage, freight, now, index.rejections());
    const requirements = availabilityRequirements(stage, freight, facts, now);
    if (gates.length === 0) {
      return requirements;
    }
    const question = this.#question(now, facts.availableFrom);
    let met = facts.available;
    let asked: string = EVALUATION_CLASSES[0];
    let open = true;
    const isForPeople = requirements.every(({ status }) => status !== 'Unmet');
    for (const asker of gates) {
      const { id, class: group } = asker.gate;
      if (group !== asked) {
        asked = group;
        open = open && met;
      }
      question.id = id;
      const isAsked = open || (group === 'people' && isForPeople);
      const requirement = isAsked
        ? asker.ask(question, this.#overrides, purpose)
        : asker.notAsked;
      met =
        met &&
        (requirement.status === 'Met' || requirement.status === 'Overridden');
      requirements.push(
        this.#staleOverrides && purpose === 'full'
          ? withStaleOverrides(
              requirement,
              asker.gate,
              this.#staleOverrides,
              question,
            )
          : requirement,
      );
    }
    return requirements;
  }

  /**
   * Fast check for the Eligible verdict. Builds no messages, runs cheap gates
   * first and stops at the first that is not met.
   */
  isEligibleAt(now: number): boolean {
    const { index, stage, quickestFirst } = this.#questions;
    // None of these gates uses `availableFrom`.
    const question = this.#question(now, Infinity);
    if (!this.#passes(quickestFirst.known, question)) {
      return false;
    }
    const facts = assessAvailability(
      stage,
      this.#freight,
      now,
      index.rejections(),
    );
    question.availableFrom = facts.availableFrom;
    return facts.available && this.#passes(quickestFirst.rest, question);
  }

  #passes(askers: readonly GateAsker[], question: GateQuestion): boolean {
    for (const asker of askers) {
      question.id = asker.gate.id;
      if (!asker.isPassed(question, this.#overrides)) {
        return false;
      }
    }
    return true;
  }

  /** See {@link SharedGates.metFrom}. */
  sharedMetFrom(now: number): number {
    const question = this.#question(now, Infinity);
    return this.#questions.shared.metFrom(question, this.#overrides);
  }

  #question(now: number, availableFrom: number): GateQuestion {
    const { index, stage } = this.#questions;
    return {
      index,
      stage,
      freight: this.#freight,
      now,
      id: '',
      availableFrom,
      requestedBy: this.#requestedBy,
    };
  }
}
