import { z } from 'zod';
import { charge, oncePerBudget, Work } from '../../support/budget';

/** Checks that the running parse has skipped. Undefined: checks run at once. */
let postponed: Work[] | undefined;

/**
 * Text that a function accepts, or rejects with an error message.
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
  function* checkLater(value: string): Work {
    yield* prepare?.(value) ?? [];
    yield { text: value };
    problemOf(value);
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
 * Checks the fields that `parse` visits, one per slice. A schema cannot yield,
 * so call this first: the real parse then finds the results in the budget.
 */
export function* precheckFields(parse: () => unknown): Work {
  const checks: Work[] = [];
  yield;
  postponed = checks;
  try {
    parse();
  } finally {
    postponed = undefined;
  }
  for (const check of checks) {
    yield* check;
  }
  yield;
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
