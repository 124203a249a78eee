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

/** What is asked of freight that would enter a stage. */
export interface StageQuestions {
  index: SnapshotIndex;
  stage: Stage;
  /** Its gates in the order in which they are asked. */
  gates: readonly GateAsker[];
  /** Those that are the same for all freight. */
  shared: SharedGates;
  /** All of them, those first that know at once and keep most freight out. */
  quickestFirst: { known: readonly GateAsker[]; rest: readonly GateAsker[] };
  /** Whether any of them asks who requests the promotion. */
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

/** What is the same for all freight is asked once; what people said is there. */
function isKnown({ gate }: GateAsker): boolean {
  return gate.sameForAllFreight || gate.class === 'people';
}

/**
 * One freight that would enter a stage, asked about at whatever instants are of
 * interest.
 */
export class FreightQuestions {
  readonly #questions: StageQuestions;
  readonly #freight: FreightWithStatus;
  readonly #requestedBy: string | undefined;
  readonly #overrides: readonly Override[] | undefined;
  readonly #staleOverrides: readonly Override[] | undefined;

  /** @param requestedBy - Entity ref of who asks for the promotion. */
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
   * All requirements at one instant: availability, then the gates, class by
   * class. What comes after a class that is not met is not asked, but for
   * people: they may decide as soon as time alone keeps the freight unavailable,
   * whatever else is missing.
   *
   * @param now - Milliseconds since 1970.
   * @param purpose - What is asked only to find out the statuses may say what
   * was said at another instant.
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
        this.#staleOverrides && purpose === 'tell'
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
   * Whether it is Eligible: the same as by its requirements, without words and
   * no further than to the first that is not met. The order is another one,
   * since all have to be met.
   */
  isEligibleAt(now: number): boolean {
    const { index, stage, quickestFirst } = this.#questions;
    // Since when it is available matters to none of these.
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
