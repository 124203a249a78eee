import {
  isExactNumber,
  isJsonNumber,
  toLongNumber,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** Returns what to use for a number, given its value and its text in the file. */
export type ReadNumber = (value: unknown, written: string) => unknown;

export type Variables = Record<string, unknown>;

/** The variable that repeats the others, with every number as its text. */
export const AS_WRITTEN = 'asWritten';

/** The variables of the expressions over a parsed file. */
export interface FileVariables {
  variables: Variables;
  /** Set if a number lost its spelling, such as `1.20`. Has those as text. */
  lossless?: Variables;
  /** Set if a number is too long for a double. Has those as `LongNumber`. */
  exact?: Variables;
}

/** @param build - converts the file with a given reading of its numbers */
export function fileVariables(
  build: (readNumber: ReadNumber) => Variables,
  withAsWritten: boolean,
): FileVariables {
  let hasInexactNumbers = false;
  let hasLongNumbers = false;
  const variables = build((value, written) => {
    hasLongNumbers ||= isKeptAsText(value);
    hasInexactNumbers ||= String(value) !== written;
    return value;
  });
  if (withAsWritten) {
    variables[AS_WRITTEN] = build((_, written) => written);
  }
  return {
    variables,
    lossless: hasInexactNumbers
      ? {
          ...variables,
          ...build((value, written) =>
            String(value) === written ? value : written,
          ),
        }
      : undefined,
    exact: hasLongNumbers
      ? { ...variables, ...build(readExactNumber) }
      : undefined,
  };
}

/** Distinguishes a number that is kept as text from the texts of the file. */
export function readExactNumber(value: unknown): unknown {
  return isKeptAsText(value) ? toLongNumber(value) : value;
}

function isKeptAsText(value: unknown): value is string {
  return typeof value === 'string' && isJsonNumber(value);
}

/** Returns an unsafe integer, or a number that would lose digits, as text. */
export function numberOf(literal: string): number | string {
  const number = Number(literal);
  const isUnsafe = Number.isInteger(number) && !Number.isSafeInteger(number);
  return isUnsafe || !isExactNumber(literal) ? literal : number;
}
