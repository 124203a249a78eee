import {
  isLongNumber,
  stringifyExactJson,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { Document, parse, Scalar, ScalarTag, visit } from 'yaml';
import { Value } from '../files/value';

/** The formatting of a YAML file. */
export interface Style {
  /** Number of spaces per level. */
  indent: number;
  /** Whether lists are indented relative to their key. */
  indentSeq: boolean;
}

/** Matches a list that starts in the same column as its key. */
const LIST_AT_KEY = /^( *)[^\s#-][^\n]*:[ \t]*\r?\n\1- /m;

export function detectStyle(text: string): Style {
  return {
    indent: /^( +)[^\s#-]/m.exec(text)?.[1].length ?? 2,
    indentSeq: !LIST_AT_KEY.test(text),
  };
}

/**
 * Whether the unquoted text is not a plain string in YAML 1.2, or in YAML 1.1,
 * which many tools use: `1.10`, `no`, `12:30:00`.
 */
function isAmbiguous(text: string): boolean {
  return (['1.1', '1.2'] as const).some(
    version => !parsesAs(text, text, version),
  );
}

function parsesAs(
  written: string,
  value: unknown,
  version: '1.1' | '1.2' = '1.2',
): boolean {
  try {
    const read = parse(written, { version, logLevel: 'error' });
    return isDeepStrictEqual(read, value);
  } catch {
    return false;
  }
}

/** Formats a string on one line, in the previous quoting style if possible. */
function formatString(
  text: string,
  { flow, quotes }: { flow: boolean; quotes?: Scalar['type'] },
): string {
  const inQuotes = JSON.stringify(text).replace(
    // Invisible characters, and line breaks for some parsers.
    /[\x7f-\x9f\u2028\u2029\ufeff]/g,
    character => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  if (quotes === Scalar.QUOTE_DOUBLE || /[\p{Cc}\u2028\u2029]/u.test(text)) {
    return inQuotes;
  }
  if (quotes === Scalar.QUOTE_SINGLE) {
    return `'${text.replace(/'/g, "''")}'`;
  }
  const isPlain =
    !isAmbiguous(text) && parsesAs(flow ? `[${text}]` : `- ${text}`, [text]);
  return isPlain ? text : inQuotes;
}

/** Formats a value on one line. */
export function formatInline(
  value: Value,
  options: { flow: boolean; quotes?: Scalar['type'] },
): string {
  if (typeof value === 'string') {
    return formatString(value, options);
  }
  const within = (inner: Value) => formatInline(inner, { flow: true });
  if (Array.isArray(value)) {
    return `[${value.map(within).join(', ')}]`;
  }
  if (typeof value === 'object' && value !== null && !isLongNumber(value)) {
    const members = Object.entries(value).map(entry => member(...entry));
    return members.length > 0 ? `{ ${members.join(', ')} }` : '{}';
  }
  return stringifyExactJson(value);
}

/** Formats a key and value for a flow map. */
export function member(key: string, value: Value): string {
  return `${formatString(key, { flow: true })}: ${formatInline(value, {
    flow: true,
  })}`;
}

/** Only for writing. As a default tag, its name does not appear in the file. */
const LONG_NUMBER_TAG: ScalarTag = {
  tag: '!long',
  default: true,
  identify: isLongNumber,
  resolve: text => text,
  stringify: ({ value }) => String(value),
};

/** Formats a value in block style, with quotes where needed. */
export function formatBlock(
  value: Value,
  { indent, indentSeq }: Style,
): string[] {
  const document = new Document(
    value,
    (_, it) => (isLongNumber(it) ? new Scalar(it) : it),
    { customTags: [LONG_NUMBER_TAG] },
  );
  visit(document, {
    Scalar(_, scalar) {
      if (
        typeof scalar.value === 'string' &&
        !scalar.value.includes('\n') &&
        isAmbiguous(scalar.value)
      ) {
        scalar.type = Scalar.QUOTE_DOUBLE;
      }
    },
  });
  return document
    .toString({ lineWidth: 0, indent, indentSeq })
    .replace(/\n$/, '')
    .split('\n');
}
