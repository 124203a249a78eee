import { z } from 'zod';
import { differences } from './differences';

/** Runs the cases of one vector suite against the engine. */
export interface Suite {
  /** Returns the mismatches of a case, or an empty list if it passes. */
  check(input: unknown, expected: unknown): Promise<string[]>;
}

/**
 * Defines a suite from the schemas of its cases and a function that calls the
 * engine. Unknown keys fail the case. Only the fields that a case expects are
 * compared.
 */
export function defineSuite<
  TInput extends z.ZodType,
  TExpected extends z.ZodType,
>(suite: {
  input: TInput;
  expect: TExpected;
  run(
    input: z.output<TInput>,
  ): Record<string, unknown> | Promise<Record<string, unknown>>;
}): Suite {
  return {
    async check(input, expected) {
      const problems = [
        ...problemsOf('input', suite.input.safeParse(input)),
        ...problemsOf('expect', suite.expect.safeParse(expected)),
      ];
      if (problems.length > 0) {
        return problems;
      }
      const actual = await suite.run(suite.input.parse(input));
      return differences(suite.expect.parse(expected), actual);
    },
  };
}

function problemsOf(
  where: string,
  result: z.ZodSafeParseResult<unknown>,
): string[] {
  return (result.error?.issues ?? []).map(
    ({ path, message }) => `${[where, ...path].join('.')}: ${message}`,
  );
}
