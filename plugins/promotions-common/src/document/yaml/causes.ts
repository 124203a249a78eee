import {
  INVISIBLE_IN_SYNTAX,
  INVISIBLE_CHARACTER,
  quoted,
  invisibleCharacterMessage,
} from '../../lib/characters';

/** A likely cause of a syntax error, and its position in the line. */
export interface Cause {
  /** Zero-based. */
  index: number;
  message: string;
}

/** Matches where a value can start: after a key or a list item's dash. */
const VALUE_START =
  /(?:[\w.$/-]+|'[^']*'|"[^"]*"):[ ]+|(?:^|(?<=[ ]))-[ ]+|[[,][ ]*/g;

/** YAML indicator characters. */
const INDICATOR = /^(?!!!)[>|*&!@`%]/;

/**
 * Explains a syntax error if it is a common mistake, usually missing quotes.
 *
 * @param at - zero-based column of the error
 */
export function causeOf(line: string, at: number): Cause | undefined {
  if (INVISIBLE_IN_SYNTAX.test(line)) {
    return {
      index: line.search(INVISIBLE_CHARACTER),
      message: invisibleCharacterMessage(line),
    };
  }
  if (line.startsWith('```')) {
    const message = 'This line is a Markdown code fence. Remove it.';
    return { index: 0, message };
  }
  if (/^ *\t/.test(line)) {
    const message = 'YAML is indented with spaces, not tabs. Replace the tab.';
    return { index: line.indexOf('\t'), message };
  }
  const start = startOf(line, at);
  if (start === undefined) {
    return missingSpaceCause(line);
  }
  const inFlow = /[{[]/.test(
    line.slice(0, start).replace(/\$\{\{.*?\}\}/g, ''),
  );
  const text = textFrom(line.slice(start), inFlow);
  const reason = text && quotingReason(text, inFlow);
  return reason
    ? { index: start, message: `${reason} Use \`${quoted(unquoted(text))}\`.` }
    : undefined;
}

/**
 * Detects a missing space after the colon, which turns the line into a string.
 */
export function missingSpaceCause(line: string): Cause | undefined {
  const [, key, value] = /^\s*(?:- +)*([\w.-]+):([^\s:/].*)$/.exec(line) ?? [];
  return key
    ? {
        index: line.indexOf(':'),
        message: `A space is missing after the colon. Use \`${key}: ${value}\`.`,
      }
    : undefined;
}

function quotingReason(text: string, inFlow: boolean): string | undefined {
  if (inFlow && text.includes('${{')) {
    return 'Inside `{ }` and `[ ]`, text with `${{ }}` must be in quotes.';
  }
  if (INDICATOR.test(text)) {
    const indicator = text.startsWith('`') ? 'a backtick' : `\`${text[0]}\``;
    return `Text that starts with ${indicator} must be in quotes.`;
  }
  if (/^(?:'[^']*'|"[^"]*")\s*\S/.test(text)) {
    return 'The text continues after the closing quote.';
  }
  return /^[^'"{[].*:(?: |$)/.test(text)
    ? 'Text that contains a colon followed by a space must be in quotes.'
    : undefined;
}

/** Returns `it's` for `'it's'`. */
function unquoted(text: string): string {
  return /^(['"])(?:(?!\1).)*\1(?:(?!\1).)*\1$/.test(text)
    ? text.slice(1, -1)
    : text;
}

/** Returns the start of the last value before the error. */
function startOf(line: string, at: number): number | undefined {
  let start: number | undefined;
  for (const match of line.matchAll(VALUE_START)) {
    const end = match.index + match[0].length;
    // The parser sometimes reports errors one character early.
    if (end <= at + 1) {
      start = end;
    }
  }
  return start;
}

/** Extracts the intended text from the rest of the line. */
function textFrom(rest: string, inFlow: boolean): string {
  const text = inFlow
    ? (/^(?:\$\{\{.*?\}\}|'[^']*'|"[^"]*"|\([^)]*\)|[^,}\]])*/.exec(
        rest,
      )?.[0] ?? '')
    : rest.replace(/\s#.*$/, '');
  return text.trim();
}
