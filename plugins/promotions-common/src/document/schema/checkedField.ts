import { z } from 'zod';
import { charge, oncePerBudget, Work } from '../../lib/budget';

/**
 * Checks deferred by the running parse. If undefined, checks run immediately.
 */
let postponed: Array<Work<string | undefined>> | undefined;

/**
 * A string field that is validated by a function that throws.
 *
 * @param prepare - Does expensive preparation for `check` in slices.
 */
export function checkedField(
  check: (value: string) => unknown,
  prepare?: (value: string) => Work,
): (description: string) => z.ZodString {
  function problemOf(value: string): string | undefined {
    return oncePerBudget(problemOf, value, () => {
      charge(10 + value.length / 20);
      try {
        check(value);
        return undefined;
      } catch (error) {
        return messageOf(error);
      }
    });
  }
  function* checkLater(value: string): Work<string | undefined> {
    yield* prepare?.(value) ?? [];
    yield { text: value };
    return problemOf(value);
  }
  return description =>
    z
      .string()
      .superRefine((value, context) => {
        if (postponed) {
          postponed.push(checkLater(value));
          return;
        }
        const message = problemOf(value);
        if (message !== undefined) {
          context.addIssue({ code: 'custom', message });
        }
      })
      .describe(description);
}

/**
 * Runs `parse` with its checked fields in slices of their own. A schema cannot yield, so
 * their checks are postponed. If one fails, `parse` runs again to report the error, with
 * the results that the budget has cached.
 */
export function* parseInSlices<T>(parse: () => T): Work<T> {
  const checks: NonNullable<typeof postponed> = [];
  yield;
  postponed = checks;
  let result: T;
  try {
    result = parse();
  } finally {
    postponed = undefined;
  }
  let hasFailed = false;
  for (const check of checks) {
    hasFailed = (yield* check) !== undefined || hasFailed;
  }
  if (hasFailed) {
    yield;
    result = parse();
  }
  yield;
  return result;
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
