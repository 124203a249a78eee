import { RE2JS } from '@bufbuild/re2';
import { ConditionGate } from '../../../model';
import { compilePattern } from '../../../lib/patterns';
import { formatList } from '../../../lib/sentences';

/** Maximum length of a status that is matched against a pattern. */
const MAX_TEXT = 1_000;
const MAX_PATTERN = 256;

/** The comparisons that a status can be tested with. */
export type Comparisons = Pick<
  ConditionGate,
  'equals' | 'notEquals' | 'in' | 'matches'
>;

/**
 * Returns whether a status satisfies all given comparisons.
 *
 * @throws Error if the pattern is invalid, or the pattern or status is too
 * long.
 */
export function compares(status: string, comparisons: Comparisons): boolean {
  return (
    (comparisons.equals === undefined || status === comparisons.equals) &&
    status !== comparisons.notEquals &&
    (comparisons.in === undefined || comparisons.in.includes(status)) &&
    (comparisons.matches === undefined ||
      matchesWhole(status, comparisons.matches))
  );
}

/** RE2 runs in linear time for any pattern. */
function matchesWhole(text: string, pattern: string): boolean {
  if (pattern.length > MAX_PATTERN) {
    throw new Error(`The pattern is longer than ${MAX_PATTERN} characters.`);
  }
  if (text.length > MAX_TEXT) {
    throw new Error(`The status is longer than ${MAX_TEXT} characters.`);
  }
  return compiled(pattern).matches(text);
}

function compiled(pattern: string): RE2JS {
  try {
    return compilePattern(pattern);
  } catch (error) {
    throw new Error(
      `Invalid RE2 pattern ${pattern}: ${
        error instanceof Error ? error.message : error
      }.`,
    );
  }
}

/** Describes the comparisons, to follow "It must". */
export function describeComparison(comparisons: Comparisons): string {
  const parts: string[] = [];
  if (comparisons.equals !== undefined) {
    parts.push(`be ${comparisons.equals}`);
  }
  if (comparisons.notEquals !== undefined) {
    parts.push(`not be ${comparisons.notEquals}`);
  }
  if (comparisons.in !== undefined) {
    parts.push(`be ${formatList(comparisons.in, 'or')}`);
  }
  if (comparisons.matches !== undefined) {
    parts.push(`match ${comparisons.matches}`);
  }
  return formatList(parts);
}
