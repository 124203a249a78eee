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
 * no positions. Variable files need only HCL's literals.
 */

const SPACE = /(?:[ \t]|\/\*[^]*?\*\/|(?:#|\/\/)[^\r\n]*)*/y;
const BLANK = /(?:\s|\/\*[^]*?\*\/|(?:#|\/\/)[^\r\n]*)*/y;
const NAME = /[\p{ID_Continue}-]+/uy;
const STRING = /"((?:[^"\\\r\n]|\\.)*)"/y;
const HEREDOC = /<<(-?)([\w-]+)\r?\n((?:[^\n]*\n)*?)[ \t]*\2(?=[ \t]*$)/my;
const LITERAL = /-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/y;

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
      const node = this.#value(depth + 1);
      this.#take(SPACE);
      this.#expect(/,|(?=[\r\n}]|$)/y, 'the end of a literal value');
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

  #value(depth: number): FileNode {
    if (depth > MAX_DEPTH) {
      throw this.#error(`more than ${MAX_DEPTH} levels of nesting`);
    }
    const start = this.#position;
    const content = this.#collection(depth) ?? { value: this.#scalar() };
    return { ...content, start, end: this.#position };
  }

  #collection(depth: number): Partial<FileNode> | undefined {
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
          const item = this.#value(depth + 1);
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
    const literal = this.#expect(LITERAL, 'a literal value');
    return /\d/.test(literal) ? Number(literal) : JSON.parse(literal);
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
