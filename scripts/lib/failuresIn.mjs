import { stripVTControlCharacters } from 'node:util';

/** How this project's runners, Jest and Node.js mark a failed test. */
const FAILED = /^(✗|●(?! Console$)|✖|not ok) /;
const PASSED = /^(✓|✔|PASS|ok) /;

const MAX_FAILURES = 3;
const LINES_EACH = 6;
const WIDTH = 200;

/**
 * Extracts the first failures from a stage's output, each with the start of its
 * error. Falls back to the last lines if no test is named.
 */
export function failuresIn(output) {
  const lines = output
    .map(line => stripVTControlCharacters(line).trim().slice(0, WIDTH))
    .filter(Boolean);
  const titles = [...new Set(lines.filter(line => FAILED.test(line)))];
  if (titles.length === 0) {
    return lines.slice(-LINES_EACH);
  }
  const more = titles.length - MAX_FAILURES;
  return [
    ...titles
      .slice(0, MAX_FAILURES)
      .flatMap(title => [title, ...causeOf(title, lines)]),
    ...(more > 0 ? [`and ${more} more`] : []),
  ];
}

function causeOf(title, lines) {
  const at = lines.indexOf(title);
  const after = lines.slice(at + 1, at + LINES_EACH);
  const next = after.findIndex(line => FAILED.test(line) || PASSED.test(line));
  return after.slice(0, next < 0 ? undefined : next).map(line => `  ${line}`);
}
