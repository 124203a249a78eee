/**
 * Maximum units of work for validating one file or rendering one template. A
 * unit is about a microsecond. Costs depend only on the input, never on a clock
 * or cache, so that all replicas agree.
 */
export const MAX_WORK = 3_000_000;

/** Units of work between two yields. This bounds how long the event loop is blocked. */
export const MAX_SLICE = 50_000;

const CHARACTERS_PER_UNIT = 200;

/** Categories of work. The budget error names the most expensive one. */
export type Activity =
  'size' | 'steps' | 'expressions' | 'patterns' | 'windows';

/** Describes the work up to the next yield. */
export interface Checkpoint {
  path?: ReadonlyArray<string | number>;
  /** The text being checked, if its path is not known. */
  text?: string;
  /** Activity for charges that do not specify one. Defaults to `size`. */
  activity?: Activity;
}

/** A computation that yields wherever it may be interrupted. */
export type Work<T = void> = Generator<Checkpoint | void, T>;

/** The limit that was exceeded, and where. */
export interface Overrun extends Checkpoint {
  limit: 'total' | 'slice';
  activity: Activity;
}

class BudgetExceededError extends Error {}

type Outcome = { value: unknown } | { error: unknown };

class Tally {
  sum = 0;
  readonly #units: Record<Activity, number> = {
    size: 0,
    steps: 0,
    expressions: 0,
    patterns: 0,
    windows: 0,
  };

  add(activity: Activity, units: number): void {
    this.sum += units;
    this.#units[activity] += units;
  }

  largest(): Activity {
    return (Object.keys(this.#units) as Activity[]).reduce((a, b) =>
      this.#units[b] > this.#units[a] ? b : a,
    );
  }
}

/**
 * The budget of the running slice. It is ambient because schemas and the CEL
 * library cannot pass it on. Slices are synchronous, so budgets cannot mix.
 */
let active: Budget | undefined;

/** Counts the work for one file or template, and aborts it at the limits. */
export class Budget {
  #total = new Tally();
  #slice = new Tally();
  #checkpoint: Checkpoint = {};
  #overrun: Overrun | undefined;
  readonly #outcomes = new Map<unknown, Map<string, Outcome>>();

  /** Units of work counted so far. */
  get used(): number {
    return this.#total.sum;
  }

  /** Runs the work. If it exceeds a limit, returns the result of `onOverrun`. */
  *run<T>(
    work: Work<T>,
    onOverrun: (overrun: Overrun) => T,
  ): Generator<void, T> {
    for (;;) {
      const next = this.#resume(work);
      if (this.#overrun) {
        return onOverrun(this.#overrun);
      }
      if (next?.done) {
        return next.value;
      }
      this.#checkpoint = next?.value ?? {};
      this.#slice = new Tally();
      yield;
    }
  }

  #resume<T>(work: Work<T>): IteratorResult<Checkpoint | void, T> | undefined {
    try {
      return withActive(this, () => work.next());
    } catch (error) {
      if (this.#overrun) {
        return undefined;
      }
      throw error;
    }
  }

  /** After an overrun every call throws, so a `catch` cannot hide it. */
  charge(units: number, activity?: Activity, isDeferred = false): void {
    const spentOn = activity ?? this.#checkpoint.activity ?? 'size';
    this.#total.add(spentOn, units);
    this.#slice.add(spentOn, isDeferred ? 0 : units);
    if (this.#slice.sum > MAX_SLICE || this.#total.sum > MAX_WORK) {
      const isSlice = this.#slice.sum > MAX_SLICE;
      this.#overrun ??= {
        ...this.#checkpoint,
        limit: isSlice ? 'slice' : 'total',
        activity: (isSlice ? this.#slice : this.#total).largest(),
      };
    }
    if (this.#overrun) {
      throw new BudgetExceededError();
    }
  }

  /** The stored outcomes of one function, by argument. */
  outcomesOf(owner: unknown): Map<string, Outcome> {
    const outcomes = this.#outcomes.get(owner) ?? new Map();
    this.#outcomes.set(owner, outcomes);
    return outcomes;
  }
}

function withActive<T>(budget: Budget, run: () => T): T {
  const outer = active;
  active = budget;
  try {
    return run();
  } finally {
    active = outer;
  }
}

/** Counts work that is about to be done. Does nothing outside a budget. */
export function charge(units: number, activity?: Activity): void {
  active?.charge(units, activity);
}

/** Counts work that the document will cause once it is active. */
export function chargeDeferred(units: number, activity: Activity): void {
  active?.charge(units, activity, true);
}

/** Counts a walk over a JSON value. */
export function chargeValue(value: unknown): void {
  if (!active) {
    return;
  }
  chargeNode(value);
  if (typeof value === 'object' && value !== null) {
    for (const [key, member] of Object.entries(value)) {
      charge(key.length / CHARACTERS_PER_UNIT);
      chargeValue(member);
    }
  }
}

/** Counts a visit to one node of a JSON value, without its members. */
export function chargeNode(value: unknown): void {
  charge(
    0.5 + (typeof value === 'string' ? value.length / CHARACTERS_PER_UNIT : 0),
  );
}

/**
 * Computes a result, or an error, once per budget, so that a repeated value is
 * charged only once. Outside a budget it always computes.
 *
 * @param owner - Separates the keys of different callers.
 */
export function oncePerBudget<T>(
  owner: unknown,
  key: string,
  compute: () => T,
): T {
  if (!active) {
    return compute();
  }
  const outcomes = active.outcomesOf(owner);
  let outcome = outcomes.get(key);
  if (!outcome) {
    try {
      outcome = { value: compute() };
    } catch (error) {
      outcome = { error };
    }
    outcomes.set(key, outcome);
  }
  if ('error' in outcome) {
    throw outcome.error;
  }
  return outcome.value as T;
}

/** Runs interruptible work to completion synchronously. */
export function runToEnd<T>(work: Generator<unknown, T>): T {
  for (;;) {
    const { done, value } = work.next();
    if (done) {
      return value;
    }
  }
}
