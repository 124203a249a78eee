import { Untranslatable } from './Untranslatable';

export interface Token {
  kind: 'string' | 'number' | 'word' | 'symbol' | 'end';
  /** For a string, its value without quotes and escapes. */
  text: string;
}

const PATTERNS = [
  ['space', /\s+|\/\/.*|\/\*[^]*?\*\//y],
  ['string', /"(?:[^"\\]|\\[^])*"|'(?:[^'\\]|\\[^])*'|`[^`]*`/y],
  [
    'number',
    /0[xob][\da-f_]+|(?:\d[\d_]*(?:\.\d[\d_]*)?|\.\d[\d_]*)(?:e[+-]?\d+)?/iy,
  ],
  ['word', /[\p{L}_$][\p{L}\d_$]*|#\w*/uy],
  ['symbol', /\?\?|\?\.|\.\.|\*\*|&&|\|\||[=!<>]=|[-+*/%^!<>=?:;,.|()[\]{}]/y],
] as const;

const ESCAPE =
  /\\(x\p{AHex}{2}|u\p{AHex}{4}|U000\p{AHex}{5}|[0-3][0-7]{2}|[^])/gu;
const ESCAPED_CHARACTERS = new Map([
  ['a', '\x07'],
  ['b', '\b'],
  ['f', '\f'],
  ['n', '\n'],
  ['r', '\r'],
  ['t', '\t'],
  ['v', '\v'],
  ['\\', '\\'],
  ['"', '"'],
  ["'", "'"],
]);

/** Splits an expr-lang expression into tokens. */
export function tokenize(source: string): Token[] {
  const tokens: Token[] = [];
  for (let position = 0; position < source.length;) {
    const { kind, text } = tokenAt(source, position);
    position += text.length;
    if (kind !== 'space') {
      tokens.push({ kind, text: kind === 'string' ? unquote(text) : text });
    }
  }
  return [...tokens, { kind: 'end', text: '' }];
}

function tokenAt(source: string, position: number) {
  for (const [kind, pattern] of PATTERNS) {
    pattern.lastIndex = position;
    const text = pattern.exec(source)?.[0];
    if (text) {
      return { kind, text };
    }
  }
  throw new Untranslatable(
    `Invalid expression: unexpected character \`${source[position]}\`.`,
  );
}

function unquote(literal: string): string {
  const content = literal.slice(1, -1);
  return literal.startsWith('`')
    ? content
    : content.replace(ESCAPE, (_, code: string) => decodeEscape(code));
}

function decodeEscape(code: string): string {
  if (code.length > 2) {
    return String.fromCodePoint(
      /^\d/.test(code) ? parseInt(code, 8) : parseInt(code.slice(1), 16),
    );
  }
  const character = ESCAPED_CHARACTERS.get(code);
  if (character === undefined) {
    throw new Untranslatable(
      `Invalid expression: unknown escape \`\\${code}\`. For a backslash, write \`\\\\\`.`,
    );
  }
  return character;
}
