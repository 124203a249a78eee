import {
  isLongNumber,
  stringifyExactJson,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Value } from '../files/value';

/** The formatting of a JSON file. */
export interface JsonStyle {
  /** One level of indentation. */
  indent: string;
  lineBreak: string;
  /** Whether a space follows colons and commas. */
  hasSpaces: boolean;
}

export function detectJsonStyle(text: string): JsonStyle {
  return {
    indent: /^([ \t]+)["{[]/m.exec(text)?.[1] ?? '  ',
    lineBreak: text.includes('\r\n') ? '\r\n' : '\n',
    hasSpaces: !/":\S/.test(text) || /": /.test(text),
  };
}

/**
 * @param column - indentation of the line where the value starts, or undefined
 * to write it on one line
 */
export function writeJson(
  value: Value,
  { indent, lineBreak, hasSpaces }: JsonStyle,
  column: string | undefined,
): string {
  return column === undefined
    ? onOneLine(value, hasSpaces ? ' ' : '')
    : stringifyExactJson(value, indent)
        .split('\n')
        .join(lineBreak + column);
}

function onOneLine(value: Value, space: string): string {
  if (Array.isArray(value)) {
    const items = value.map(item => onOneLine(item, space));
    return `[${items.join(`,${space}`)}]`;
  }
  if (typeof value === 'object' && value !== null && !isLongNumber(value)) {
    const members = Object.entries(value).map(
      ([key, member]) =>
        `${JSON.stringify(key)}:${space}${onOneLine(member, space)}`,
    );
    return `{${members.join(`,${space}`)}}`;
  }
  return stringifyExactJson(value);
}
