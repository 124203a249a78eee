import {
  FileFormat,
  FileNode,
  rootOf,
  unescape,
  unicodeEscape,
} from './fileTree';

/*
 * The grammar of `java.util.Properties`. The npm parsers report no offsets, and
 * their editors rewrite the whole line.
 */

const CONTINUATION = /\\(?:\r\n?|\n)[ \t\f]*/g;
const SPACE = `(?:[ \\t\\f]|${CONTINUATION.source})*`;
const upTo = (end: string) =>
  `(?:${CONTINUATION.source}|\\\\[^]|[^\\\\\\r\\n${end}])*`;
/** A logical line: a comment, or a key, a separator and a value. */
const LINE = new RegExp(
  `${SPACE}(?:[#!][^\\r\\n]*|(${upTo(
    ' \\t\\f=:',
  )})(${SPACE}[=:]?${SPACE})(${upTo('')}))`,
  'g',
);

export const properties: FileFormat = {
  isFlat: true,
  parse(text) {
    const lines = [...text.matchAll(LINE)].filter(([, key]) => key);
    return rootOf(text, lines.map(memberOf));
  },
  // Readers skip the spaces before a value, and a `=` or `:` that follows one.
  encode: value => escape(String(value)).replace(/^[ =:]/, '\\$&'),
  assignment: ([name], encoded) =>
    `${escape(name).replace(/[ =:#!]/g, '\\$&')}=${encoded}`,
};

function memberOf(match: RegExpExecArray): [string, FileNode] {
  const [all, key, separator, written] = match;
  const end = match.index + all.length;
  return [
    decode(key),
    {
      start: end - written.length,
      end,
      value: decode(written),
      problem: separator ? undefined : 'It has no value. Add `=` after it.',
    },
  ];
}

function decode(written: string): string {
  return unescape(written.replace(CONTINUATION, ''));
}

/** Returns ASCII, because a file may be read as ISO 8859-1 or as UTF-8. */
function escape(text: string): string {
  return text
    .replaceAll('\\', '\\\\')
    .replaceAll('\n', '\\n')
    .replace(/[^ -~]/g, unicodeEscape);
}
