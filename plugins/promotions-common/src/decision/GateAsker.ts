import { GateAnswer, GateQuestion } from '../gates/GateRule';
import { Override, Requirement } from '../model';
import { toMillis } from '../time/instant';
import { overridden, overrideOf } from './overrides';
import { RuledGate } from './stageGates';

/** A requirement and the time range in which its status holds. */
interface Span {
  from: number;
  until: number;
  requirement: Requirement;
}

/**
 * `full` builds the full requirement with its message. `probe` only needs the
 * status.
 */
export type Purpose = 'full' | 'probe';

/** Maximum number of cached spans per gate. */
const KEPT = 200;

/**
 * Evaluates one gate of one stage for many freight. A result that is the same
 * for all freight is cached per instant, or for as long as the status holds if
 * only the status is needed.
 */
export class GateAsker {
  readonly gate: RuledGate;
  /** The result while an earlier class of gates is not met. */
  readonly notAsked: Requirement;
  /** Sorted and non-overlapping. */
  #spans: Span[] = [];
  /** Requirements built from constant (frozen) gate results. */
  readonly #ofFixed = new Map<GateAnswer, Requirement>();
  /** The last fully evaluated result. */
  #told: Span | undefined;

  constructor(gate: RuledGate) {
    this.gate = gate;
    this.notAsked = Object.freeze(
      this.#requirement({
        status: 'NotEvaluated',
        message: 'Evaluated once the requirements before it are met.',
      }),
    );
  }

  /** @param overrides - The freight's overrides in this stage. */
  ask(
    question: GateQuestion,
    overrides: readonly Override[] | undefined,
    purpose: Purpose,
  ): Requirement {
    const requirement = this.byItself(question, purpose);
    if (
      overrides === undefined ||
      requirement.status === 'Met' ||
      requirement.status === 'NotEvaluated'
    ) {
      return requirement;
    }
    const override = overrideOf(overrides, this.gate, question.now);
    return override
      ? overridden(requirement, override, now =>
          this.byItself({ ...question, now }, 'probe'),
        )
      : requirement;
  }

  /** Checks only the status, to avoid building a requirement. */
  isPassed(
    question: GateQuestion,
    overrides: readonly Override[] | undefined,
  ): boolean {
    if (overrides === undefined && !this.gate.sameForAllFreight) {
      const { evaluate, probe = evaluate } = this.gate;
      return probe(question).status === 'Met';
    }
    const { status } = this.ask(question, overrides, 'probe');
    return status === 'Met' || status === 'Overridden';
  }

  /** Evaluates the gate, ignoring overrides. */
  byItself(question: GateQuestion, purpose: Purpose): Requirement {
    if (!this.gate.sameForAllFreight) {
      return this.#evaluate(question, purpose);
    }
    const { now } = question;
    if (purpose === 'full') {
      if (this.#told?.from !== now) {
        this.#told = this.#spanFrom(question, purpose);
      }
      return this.#told.requirement;
    }
    const at = this.#spans.findIndex(({ until }) => until > now);
    const known = this.#spans[at];
    if (known && known.from <= now) {
      return known.requirement;
    }
    const span = this.#spanFrom(question, purpose);
    if (this.#spans.length >= KEPT) {
      this.#spans = [span];
    } else if (known?.until === span.until) {
      // Extends the cached span to an earlier start.
      this.#spans[at] = span;
    } else {
      this.#spans.splice(at < 0 ? this.#spans.length : at, 0, span);
    }
    return span.requirement;
  }

  #spanFrom(question: GateQuestion, purpose: Purpose): Span {
    const requirement = Object.freeze(this.#evaluate(question, purpose));
    const { until } = requirement;
    return {
      from: question.now,
      until: until === undefined ? Infinity : toMillis(until),
      requirement,
    };
  }

  #evaluate(question: GateQuestion, purpose: Purpose): Requirement {
    const { evaluate, probe } = this.gate;
    return this.#requirement(
      purpose === 'probe' && probe
        ? { message: '', ...probe(question) }
        : evaluate(question),
    );
  }

  #requirement(answer: GateAnswer): Requirement {
    const fixed = Object.isFrozen(answer);
    const known = fixed ? this.#ofFixed.get(answer) : undefined;
    if (known) {
      return known;
    }
    const { id, kind, policy } = this.gate;
    const requirement: Requirement =
      policy === undefined
        ? { id, kind, ...answer }
        : { id, kind, policy, ...answer };
    if (fixed) {
      this.#ofFixed.set(answer, Object.freeze(requirement));
    }
    return requirement;
  }
}
