import { GateQuestion } from '../gates/GateRule';
import { Override } from '../model';
import { toMillis } from '../time/instant';
import { startJointSearch } from '../windows/searchCost';
import { GateAsker } from './GateAsker';

/** A period in which some gate is not met. All are first met at `metAt`. */
interface Closed {
  from: number;
  metAt: number;
}

/** Maximum number of cached periods. */
const KEPT = 200;

/**
 * Limits the search, which is only long if the windows of several gates rarely
 * overlap. For daily windows, this covers years.
 */
const MAX_TRIES = 5_000;

/**
 * Finds when all freight-independent gates of a stage are met at once. Results
 * are cached for all freight.
 */
export class SharedGates {
  readonly #askers: readonly GateAsker[];
  /** Cache key for the common case without overrides. */
  readonly #keyOfAll: string;
  /** Keyed by the IDs of the gates that are not overridden. */
  readonly #closed = new Map<string, Closed[]>();

  constructor(askers: readonly GateAsker[]) {
    this.#askers = askers.filter(({ gate }) => gate.sameForAllFreight);
    this.#keyOfAll = keyOf(this.#askers);
  }

  /**
   * Returns the earliest time from `context.now` on at which all gates that are
   * not overridden are met, or Infinity if none is found.
   */
  metFrom(
    question: GateQuestion,
    overrides: readonly Override[] | undefined,
  ): number {
    if (this.#askers.length === 0) {
      return question.now;
    }
    const passed = overrides && new Set(overrides.map(({ gate }) => gate));
    const askers = passed
      ? this.#askers.filter(({ gate }) => !passed.has(gate.id))
      : this.#askers;
    const key = passed ? keyOf(askers) : this.#keyOfAll;
    const closed = this.#closed.get(key) ?? [];
    const { now } = question;
    const known = closed.find(({ from, metAt }) => from <= now && now <= metAt);
    if (known) {
      return known.metAt;
    }
    const metAt = search(askers, question);
    closed.push({ from: now, metAt });
    this.#closed.set(key, closed.slice(-KEPT));
    return metAt;
  }
}

/** JSON keeps the key unambiguous for any gate IDs. */
function keyOf(askers: readonly GateAsker[]): string {
  return JSON.stringify(askers.map(({ gate }) => gate.id));
}

function search(askers: readonly GateAsker[], question: GateQuestion): number {
  let { now } = question;
  const mayContinue = startJointSearch();
  for (let tries = 0; tries < MAX_TRIES && mayContinue(); tries++) {
    const later = openAgain(askers, { ...question, now });
    if (later === now || later === Infinity) {
      return later;
    }
    now = later;
  }
  return Infinity;
}

/** Returns when every unmet gate has changed, or `now` if all are met. */
function openAgain(
  askers: readonly GateAsker[],
  question: GateQuestion,
): number {
  let later = question.now;
  for (const asker of askers) {
    question.id = asker.gate.id;
    const { status, until } = asker.byItself(question, 'probe');
    if (status !== 'Met') {
      later = Math.max(later, until === undefined ? Infinity : toMillis(until));
    }
  }
  return later;
}
