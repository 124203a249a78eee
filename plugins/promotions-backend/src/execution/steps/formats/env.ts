import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { FileFormat, FileNode, rootOf, unescape } from './fileTree';

/*
 * The `dotenv` packages report no positions. The format has no specification
 * either, so this edits only what Compose, dotenv and a shell read alike.
 */

const NAME = /[\w.-]+/.source;
const START = /^[ \t]*(?:export[ \t]+)?/.source;
/**
 * The `=` or `:` after a name. Includes the following spaces only if a value
 * follows, because otherwise they belong to a comment.
 */
const SEPARATOR = /[ \t]*(?:=|:(?=[ \t]+[^\s#]))(?:[ \t]+(?=[^\s#]))?/.source;
const QUOTED = /("(?:[^"\\]|\\[^])*"|'[^']*'|`[^`]*`)(?=[ \t]*(?:#|$))/.source;
const UNQUOTED = /(?:[^ \t\r\n]|[ \t]+(?=[^\s#]))*/.source;
const ASSIGNMENT = new RegExp(
  `${START}(${NAME})${SEPARATOR}(${QUOTED}|${UNQUOTED})`,
  'gm',
);

/** An open quote, a comment without a space, or more shell code. */
const AMBIGUOUS = /^["'`]|#|\s\w+=|;\s|\s[;&|<>]|&&|\|\||\\$/;

const YAML_BLOCK = /^[\w.-]+:[ \t]*(?:#.*)?\r?\n[ -]/m;
const SHELL_ASSIGNMENT = /^(?:export )?\w+=/m;

/** For each quote style, the values that all parsers read literally. */
const QUOTES: Array<[quote: string, literal: RegExp]> = [
  ['', /^[\w@%+=:,./-]*$/],
  ["'", /^(?:[^'\\\r\n]|\\[^'\\\r\n])*$/],
  ['"', /^[^"$`\\\r\n]*$/],
];

export const env: FileFormat = {
  isFlat: true,
  parse(text) {
    if (YAML_BLOCK.test(text) && !SHELL_ASSIGNMENT.test(text)) {
      throw new TerminalError(
        "The file is YAML. Use `yaml-update`, or `format: yaml` in a strategy's `update`.",
      );
    }
    return rootOf(text, [...text.matchAll(ASSIGNMENT)].map(memberOf));
  },
  encode(scalar, old) {
    const value = String(scalar);
    const possible = QUOTES.filter(([, literal]) => literal.test(value));
    const [quote] = possible.find(([it]) => it === old[0]) ?? possible[0] ?? [];
    if (quote === undefined) {
      throw new TerminalError(
        'The value has a line break, or a mix of quotes, backslashes and `$`, which readers of .env files treat differently. Use a simpler value, or another format.',
      );
    }
    return quote + value + quote;
  },
  assignment: ([name], encoded) => `${name}=${encoded}`,
};

function memberOf(match: RegExpExecArray): [string, FileNode] {
  const [all, name, written, quoted] = match;
  const end = match.index + all.length;
  const value = quoted?.slice(1, -1) ?? written;
  return [
    name,
    {
      start: end - written.length,
      end,
      value: quoted?.startsWith('"') ? unescape(value) : value,
      problem:
        !quoted && AMBIGUOUS.test(written)
          ? 'Readers of .env files disagree on where its value ends. Put the whole value in quotes, and a space before a comment.'
          : undefined,
    },
  ];
}
