import { numberOf, readExactNumber } from '../files/numbers';
import {
  doubleQuoted,
  FileFormat,
  FileNode,
  rootOf,
  syntaxError,
  unescape,
} from './fileTree';

/*
 * The HCL parsers on npm are WebAssembly builds that convert to JSON, and report
 * no positions. This scanner reads HCL's literals, and skips other expressions.
 */

const SPACE = /(?:[ \t]|\/\*[^]*?\*\/|(?:#|\/\/)[^\r\n]*)*/y;
const BLANK = /(?:\s|\/\*[^]*?\*\/|(?:#|\/\/)[^\r\n]*)*/y;
const NAME = /[\p{ID_Continue}-]+/uy;
const STRING = /"((?:[^"\\\r\n]|\\.)*)"/y;
const HEREDOC = /<<(-?)([\w-]+)\r?\n((?:[^\n]*\n)*?)[ \t]*\2(?=[ \t]*$)/my;
const LITERAL = /-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/y;
const FOR_EXPRESSION = /(?=[[{]\s*for\s+[\w-]+\s*(?:,|in\s))/y;
/** Any part of an expression, except a single `=`. */
const TOKEN = /[=!<>]=|=>|[^="]/y;
const EXPRESSION_END = /(?=[,)\]}\r\n]|$)/y;

const MAX_DEPTH = 100;

/** Also escapes `${` and `%{`, which would start a template. */
function quote(text: string): string {
  return doubleQuoted(text).replace(/([$%]+)\{/g, (_, signs: string) =>
    signs.length === 1 ? `${signs}${signs}{` : `${signs}\\u007b`,
  );
}

function unquote(text: string): string {
  return unescape(text.replace(/([$%])\1\{/g, '$1{'));
}

class Scanner {
  #position = 0;

  constructor(private readonly text: string) {}

  /** Reads the attributes of the file, or the members of an object. */
  members(end: RegExp, depth: number): Array<[string, FileNode]> {
    return this.#sequence(end, () => {
      const quoted = depth > 0 ? this.#take(STRING) : undefined;
      const name = quoted ? unquote(quoted[1]) : this.#expect(NAME, 'a name');
      this.#take(SPACE);
      this.#expect(depth > 0 ? /[=:]/y : /=/y, '`=`');
      this.#take(SPACE);
      const node = this.#value(depth + 1, SPACE);
      this.#take(SPACE);
      this.#expect(/,|(?=[\r\n}]|$)/y, 'the end of the value');
      return [name, node];
    });
  }

  #sequence<T>(end: RegExp, read: () => T): T[] {
    const entries: T[] = [];
    while (this.#take(BLANK) && !this.#take(end)) {
      entries.push(read());
    }
    return entries;
  }

  /** @param gap - what can separate the parts of an expression here */
  #value(depth: number, gap: RegExp): FileNode {
    if (depth > MAX_DEPTH) {
      throw this.#error(`more than ${MAX_DEPTH} levels of nesting`);
    }
    const start = this.#position;
    const value = this.#scalar();
    const content = value === undefined ? this.#collection(depth) : { value };
    const end = this.#position;
    if (this.#skipExpression(gap)) {
      const problem = 'It is an expression. Replace it with a literal value.';
      return { start, end: this.#position, problem };
    }
    if (!content) {
      throw this.#error('expected a value');
    }
    return { ...content, start, end };
  }

  /** @returns whether there was anything to skip */
  #skipExpression(gap: RegExp): boolean {
    let open = 0;
    for (let hasSkipped = false; ; hasSkipped = true) {
      this.#take(open > 0 ? BLANK : gap);
      if (open === 0 && this.#take(EXPRESSION_END)) {
        return hasSkipped;
      }
      if (!this.#take(STRING) && !this.#take(HEREDOC)) {
        const token = this.#expect(
          open > 0 ? /[^"]/y : TOKEN,
          'the end of the value',
        );
        open += Number('([{'.includes(token)) - Number(')]}'.includes(token));
      }
    }
  }

  #collection(depth: number): Partial<FileNode> | undefined {
    if (this.#take(FOR_EXPRESSION)) {
      return undefined;
    }
    if (this.#take(/\{/y)) {
      const members = this.members(/\}/y, depth);
      const offset = this.text.lastIndexOf('\n', this.#position - 1) + 1;
      const before = this.text.slice(offset, this.#position - 1);
      const append = { offset, indent: `${before}  ` };
      return /^[ \t]*$/.test(before) ? { members, append } : { members };
    }
    return (
      this.#take(/\[/y) && {
        items: this.#sequence(/\]/y, () => {
          const item = this.#value(depth + 1, BLANK);
          this.#take(BLANK);
          this.#expect(/,|(?=\])/y, '`,` or `]`');
          return item;
        }),
      }
    );
  }

  #scalar(): FileNode['value'] {
    const quoted = this.#take(STRING);
    if (quoted) {
      return unquote(quoted[1]);
    }
    const [, dash, , lines] = this.#take(HEREDOC) ?? [];
    if (lines !== undefined) {
      return dash ? lines.replace(/^[ \t]+/gm, '') : lines;
    }
    const [literal] = this.#take(LITERAL) ?? [];
    return (
      literal &&
      (/\d/.test(literal)
        ? readExactNumber(numberOf(literal))
        : JSON.parse(literal))
    );
  }

  #take(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.#position;
    const match = pattern.exec(this.text) ?? undefined;
    this.#position += match?.[0].length ?? 0;
    return match;
  }

  #expect(pattern: RegExp, description: string): string {
    const match = this.#take(pattern);
    if (!match) {
      throw this.#error(`expected ${description}`);
    }
    return match[0];
  }

  #error(cause: string) {
    return syntaxError('variable file', cause, this.text, this.#position);
  }
}

export const tfvars: FileFormat = {
  parse: text => rootOf(text, new Scanner(text).members(/$/y, 0)),
  encode: value => (typeof value === 'string' ? quote(value) : String(value)),
  assignment: (key, encoded) =>
    key
      .map(name => (/^[a-z_][\w-]*$/i.test(name) ? name : quote(name)))
      .reduceRight(
        (inner, name, depth) =>
          depth > 0 ? `{ ${name} = ${inner} }` : `${name} = ${inner}`,
        encoded,
      ),
};
