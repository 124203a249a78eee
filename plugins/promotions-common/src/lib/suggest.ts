import damerauLevenshtein from 'damerau-levenshtein';
import { charge } from './budget';
import { revealInvisible } from './characters';
import { formatList } from './sentences';

/**
 * Returns the closest known word within an edit distance of a third of the
 * word's length. Swapping adjacent characters counts as one edit.
 */
export function suggest(
  word: string,
  known: Iterable<string>,
): string | undefined {
  const limit = Math.max(1, Math.floor(word.length / 3));
  let best: string | undefined;
  let bestDistance = limit + 1;
  for (const candidate of known) {
    charge(0.05);
    if (Math.abs(candidate.length - word.length) >= bestDistance) {
      continue;
    }
    const distance = editDistance(word.toLowerCase(), candidate.toLowerCase());
    if (distance < bestDistance) {
      best = candidate;
      bestDistance = distance;
    }
  }
  return best;
}

/** Returns ` Did you mean …?` to append to a message, or an empty string. */
export function didYouMean(word: string, known: Iterable<string>): string {
  const suggestion = suggest(word, known);
  return suggestion === undefined ? '' : ` Did you mean \`${suggestion}\`?`;
}

/**
 * Formats the error for an unknown name, with a suggestion or else the
 * available names.
 *
 * @param advice - appended if there is no similar name
 */
export function unknownNameMessage(
  noun: string,
  name: string,
  known: Iterable<string>,
  advice: string,
): string {
  const all = [...known];
  const available = all.length > 0 ? ` Available: ${formatCodeList(all)}.` : '';
  return `Unknown ${noun} ${formatValue(name)}.${
    didYouMean(name, all) || `${available} ${advice}`
  }`;
}

/** Formats words as `a`, `b` and `c` in code style, truncated after 30. */
export function formatCodeList(words: Iterable<string>): string {
  const quoted = [...words].map(word => `\`${word}\``);
  const more = quoted.length > 30 ? [`${quoted.length - 30} more`] : [];
  return formatList([...quoted.slice(0, 30), ...more]);
}

/**
 * Formats a value for a message: on one line, truncated, and with invisible
 * characters revealed.
 */
export function formatValue(text: string): string {
  const line = revealInvisible(text).replace(/\s+/g, ' ');
  return `\`${line.length > 80 ? `${line.slice(0, 77)}…` : line}\``;
}

/** Longer words are not compared, to bound the cost. */
const MAX_LENGTH = 64;

export function editDistance(a: string, b: string): number {
  if (a.length > MAX_LENGTH || b.length > MAX_LENGTH) {
    return a === b ? 0 : Infinity;
  }
  charge(1 + (a.length * b.length) / 50);
  return damerauLevenshtein(a, b).steps;
}
