import { Token, tokenize } from './tokenize';
import { Untranslatable } from './Untranslatable';

/** The syntax tree of an expr-lang expression. Pipes are parsed as calls. */
export type Expr =
  | { kind: 'literal'; value: string | number | boolean | null }
  | { kind: 'name'; name: string }
  | { kind: 'member'; object: Expr; key: Expr; optional: boolean }
  | { kind: 'slice'; object: Expr; from?: Expr; to?: Expr }
  | { kind: 'call'; name: string; args: Expr[] }
  | { kind: 'method'; object: Expr; name: string; args: Expr[] }
  | { kind: 'unary'; operator: string; operand: Expr }
  | { kind: 'binary'; operator: string; left: Expr; right: Expr }
  | { kind: 'conditional'; test: Expr; yes: Expr; no: Expr }
  | { kind: 'let'; name: string; value: Expr; body: Expr }
  | { kind: 'list'; items: Expr[] }
  | { kind: 'map'; entries: Array<[string, Expr]> };

const MAX_LENGTH = 10_000;
const MAX_DEPTH = 50;

/** Binding strengths, as in https://expr-lang.org/docs/language-definition. */
const PRECEDENCE = new Map(
  Object.entries({
    10: '|| or',
    15: '&& and',
    20: '== != < > <= >= in matches contains startsWith endsWith',
    25: '..',
    30: '+ -',
    60: '* / %',
    100: '** ^',
    500: '??',
  }).flatMap(([level, operators]) =>
    operators.split(' ').map(operator => [operator, Number(level)] as const),
  ),
);
const NOT_PRECEDENCE = 50;
const SIGN_PRECEDENCE = 90;
const ORDERINGS = ['<', '>', '<=', '>='];
const SYNONYMS = new Map([
  ['or', '||'],
  ['and', '&&'],
]);
const KEYWORDS = new Map([
  ['true', true],
  ['false', false],
  ['nil', null],
]);

class Parser {
  private position = 0;
  private depth = 0;

  constructor(private readonly tokens: Token[]) {}

  all(): Expr {
    const expr = this.expression();
    return this.peek().kind === 'end' ? expr : this.unexpected();
  }

  private expression(): Expr {
    if (this.accept('let')) {
      const name = this.word();
      this.expect('=');
      const value = this.nested(() => this.expression());
      this.expect(';');
      const body = this.nested(() => this.expression());
      return { kind: 'let', name, value, body };
    }
    let left = this.binary(0);
    while (this.accept('|')) {
      const name = this.word();
      left = { kind: 'call', name, args: [left, ...this.args()] };
      left = this.binary(0, left);
    }
    if (!this.accept('?')) {
      return left;
    }
    const branch = () => this.nested(() => this.expression());
    const yes = this.is(':') ? left : branch();
    this.expect(':');
    return { kind: 'conditional', test: left, yes, no: branch() };
  }

  private binary(minimum: number, first?: Expr): Expr {
    let left = first ?? this.nested(() => this.unary());
    let lastOrdered: Expr | undefined;
    for (;;) {
      const negated = this.is('not');
      const { kind, text } = this.peek(negated ? 1 : 0);
      const level = kind === 'string' ? undefined : PRECEDENCE.get(text);
      if (level === undefined || level < minimum) {
        return left;
      }
      this.position += negated ? 2 : 1;
      const operator = SYNONYMS.get(text) ?? text;
      const right = this.binary(level + 1);
      const isOrdering = ORDERINGS.includes(operator);
      // `a < b < c` is short for `a < b && b < c`.
      left =
        isOrdering && lastOrdered
          ? binary(left, '&&', binary(lastOrdered, operator, right))
          : binary(left, operator, right);
      lastOrdered = isOrdering ? right : undefined;
      if (negated) {
        left = { kind: 'unary', operator: '!', operand: left };
      }
    }
  }

  private unary(): Expr {
    if (this.accept('!') || this.accept('not')) {
      const operand = this.binary(NOT_PRECEDENCE);
      return { kind: 'unary', operator: '!', operand };
    }
    if (this.accept('-')) {
      const operand = this.binary(SIGN_PRECEDENCE);
      return operand.kind === 'literal' && typeof operand.value === 'number'
        ? { kind: 'literal', value: -operand.value }
        : { kind: 'unary', operator: '-', operand };
    }
    this.accept('+');
    return this.postfix(this.primary());
  }

  private primary(): Expr {
    if (this.accept('(')) {
      const inner = this.expression();
      this.expect(')');
      return inner;
    }
    if (this.accept('[')) {
      return { kind: 'list', items: this.until(']', () => this.expression()) };
    }
    if (this.accept('{')) {
      return this.braces();
    }
    if (this.accept('if')) {
      return this.ifElse();
    }
    // In a predicate, `.name` is short for `#.name`.
    if (this.is('.')) {
      return { kind: 'name', name: '#' };
    }
    const { kind, text } = this.peek();
    if (kind === 'string' || kind === 'number') {
      this.position += 1;
      const value = kind === 'string' ? text : parseNumber(text);
      return { kind: 'literal', value };
    }
    const name = this.word();
    const value = KEYWORDS.get(name);
    if (value !== undefined) {
      return { kind: 'literal', value };
    }
    return this.is('(')
      ? { kind: 'call', name, args: this.args() }
      : { kind: 'name', name };
  }

  /** Parses a map, or a predicate in braces. */
  private braces(): Expr {
    if (!this.is('}') && !this.is(':', 1)) {
      const predicate = this.expression();
      this.expect('}');
      return predicate;
    }
    const entries = this.until('}', (): [string, Expr] => {
      const { text } = this.peek();
      this.position += 1;
      this.expect(':');
      return [text, this.expression()];
    });
    return { kind: 'map', entries };
  }

  private ifElse(): Expr {
    const block = () => {
      this.expect('{');
      const result = this.expression();
      this.expect('}');
      return result;
    };
    const test = this.expression();
    const yes = block();
    this.expect('else');
    const no = this.is('if') ? this.expression() : block();
    return { kind: 'conditional', test, yes, no };
  }

  private postfix(start: Expr): Expr {
    for (let object = start; ;) {
      const optional = this.accept('?.');
      if (this.accept('[')) {
        object = this.index(object, optional);
      } else if (optional || this.accept('.')) {
        const name = this.word();
        const key: Expr = { kind: 'literal', value: name };
        object = this.is('(')
          ? { kind: 'method', object, name, args: this.args() }
          : { kind: 'member', object, key, optional };
      } else {
        return object;
      }
    }
  }

  private index(object: Expr, optional: boolean): Expr {
    const from = this.is(':') ? undefined : this.expression();
    if (from && this.accept(']')) {
      return { kind: 'member', object, key: from, optional };
    }
    this.expect(':');
    const to = this.is(']') ? undefined : this.expression();
    this.expect(']');
    return { kind: 'slice', object, from, to };
  }

  private args(): Expr[] {
    this.expect('(');
    return this.until(')', () => this.nested(() => this.expression()));
  }

  private until<T>(closing: string, item: () => T): T[] {
    const items: T[] = [];
    while (!this.accept(closing)) {
      items.push(item());
      if (!this.is(closing)) {
        this.expect(',');
      }
    }
    return items;
  }

  private nested(read: () => Expr): Expr {
    if (++this.depth > MAX_DEPTH) {
      throw new Untranslatable(
        `The expression is nested more than ${MAX_DEPTH} levels deep.`,
      );
    }
    const expr = read();
    this.depth -= 1;
    return expr;
  }

  private peek(ahead = 0): Token {
    return this.tokens[Math.min(this.position + ahead, this.tokens.length - 1)];
  }

  private is(expected: string, ahead = 0): boolean {
    const { kind, text } = this.peek(ahead);
    return kind !== 'string' && text === expected;
  }

  private accept(expected: string): boolean {
    const found = this.is(expected);
    this.position += found ? 1 : 0;
    return found;
  }

  private expect(expected: string): void {
    if (!this.accept(expected)) {
      this.unexpected();
    }
  }

  private word(): string {
    const { kind, text } = this.peek();
    if (kind !== 'word') {
      this.unexpected();
    }
    this.position += 1;
    return text;
  }

  private unexpected(): never {
    const { kind, text } = this.peek();
    throw new Untranslatable(
      `Invalid expression: unexpected ${
        kind === 'end' ? 'end' : `\`${text}\``
      }.`,
    );
  }
}

function binary(left: Expr, operator: string, right: Expr): Expr {
  return { kind: 'binary', operator, left, right };
}

function parseNumber(text: string): number {
  const value = Number(text.replace(/_/g, ''));
  const isFloat = /^[\d_]*[.e]/i.test(text);
  if (!(isFloat ? Number.isFinite(value) : Number.isSafeInteger(value))) {
    throw new Untranslatable(`The number \`${text}\` is invalid or too large.`);
  }
  return value;
}

/** @throws Untranslatable if the expression is invalid */
export function parse(source: string): Expr {
  if (source.length > MAX_LENGTH) {
    throw new Untranslatable(
      `The expression is longer than ${MAX_LENGTH} characters.`,
    );
  }
  return new Parser(tokenize(source)).all();
}
