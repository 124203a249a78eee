import {
  element,
  FUNCTIONS,
  OPTIONAL_ARGUMENTS,
  slice,
  Translator,
} from './functions';
import { Expr, parse } from './parse';
import { Untranslatable } from './Untranslatable';
import {
  all,
  call,
  concat,
  conditional,
  derive,
  has,
  isKnown,
  Level,
  list,
  literal,
  map,
  method,
  not,
  NULL,
  operation,
  path,
  print,
  Value,
} from './Value';

/** The variables and additional functions that an expression can use. */
export interface Scope {
  variable(name: string): Value | undefined;
  functions?: Record<string, Translator>;
  /** Translates a string literal. Defaults to a constant. */
  text?(text: string): Value;
}

/** The CEL macro for each function that takes a predicate. */
const MACROS = new Map([
  ['all', 'all'],
  ['any', 'exists'],
  ['one', 'exists_one'],
  ['none', 'exists'],
  ['map', 'map'],
  ['filter', 'filter'],
  ['count', 'filter'],
  ['find', 'filter'],
]);
const TEXT_OPERATORS = ['contains', 'startsWith', 'endsWith', 'matches'];

/**
 * Translates an expr-lang expression, without `${{ }}`, to CEL.
 *
 * @throws Untranslatable
 */
export function translateExpression(source: string, scope: Scope): Value {
  try {
    return translate(parse(source), scope);
  } catch (error) {
    // A chain such as `a + b + …` is flat in the source, but deep as a tree.
    if (error instanceof RangeError) {
      throw new Untranslatable('The expression has too many operations.');
    }
    throw error;
  }
}

function translate(expr: Expr, scope: Scope): Value {
  const inner = (child: Expr) => translate(child, scope);
  switch (expr.kind) {
    case 'literal':
      return typeof expr.value === 'string' && scope.text
        ? scope.text(expr.value)
        : literal(expr.value);
    case 'name':
      return scope.variable(expr.name) ?? unknown(expr.name);
    case 'member':
      return member(inner(expr.object), inner(expr.key), expr.optional);
    case 'slice':
      return slice(
        inner(expr.object),
        expr.from && inner(expr.from),
        expr.to && inner(expr.to),
      );
    case 'call':
      return translateCall(expr, scope);
    case 'method':
      return (
        inner(expr.object).method?.(expr.name, expr.args.map(inner)) ??
        unknown(`${expr.name}()`)
      );
    case 'unary':
      return expr.operator === '!'
        ? not(inner(expr.operand))
        : operation(literal(0), '-', inner(expr.operand));
    case 'binary':
      return translateBinary(expr, scope);
    case 'conditional': {
      const test = inner(expr.test);
      const branch = (child: Expr) => orNull(inner(child));
      if (!isKnown(test)) {
        return conditional(test, branch(expr.yes), branch(expr.no));
      }
      const chosen = branch(test.known ? expr.yes : expr.no);
      return orElse(
        () =>
          test.known
            ? conditional(test, chosen, branch(expr.no))
            : conditional(test, branch(expr.yes), chosen),
        chosen,
      );
    }
    case 'let':
      return translate(expr.body, bind(scope, expr.name, inner(expr.value)));
    case 'list':
      return list(expr.items.map(item => orNull(inner(item))));
    default:
      return map(expr.entries.map(([k, v]) => [k, orNull(inner(v))]));
  }
}

function unknown(name: string): never {
  throw new Untranslatable(`\`${name}\` has no equivalent.`);
}

/**
 * Returns the full translation, or `reduced` if it is untranslatable. `reduced` omits a
 * branch that is known never to be evaluated in this stage.
 */
function orElse(full: () => Value, reduced: Value): Value {
  try {
    return full();
  } catch (error) {
    if (error instanceof Untranslatable) {
      return reduced;
    }
    throw error;
  }
}

function bind(scope: Scope, name: string, value: Value): Scope {
  return {
    ...scope,
    variable: other => (other === name ? value : scope.variable(other)),
  };
}

/** Reads a field or element, and records when Kargo would yield `nil`. */
export function member(owner: Value, key: Value, optional = false): Value {
  const isOptional = optional || owner.isOptional;
  if (owner.known === null) {
    if (isOptional) {
      return { ...NULL, isOptional };
    }
    throw new Untranslatable(
      owner.reason ?? `\`${key.known}\` is read from a value that is nil.`,
    );
  }
  const found = read(owner, key);
  const inherited = isOptional ? (owner.guards ?? []) : [];
  return {
    ...found,
    isOptional,
    guards: [...inherited, ...(found.guards ?? [])],
  };
}

function read(owner: Value, key: Value): Value {
  const name = typeof key.known === 'string' ? key.known : undefined;
  if (name !== undefined && owner.field) {
    return owner.field(name);
  }
  if (name !== undefined && key.isLiteral) {
    return owner.entries
      ? (new Map(owner.entries).get(name) ?? NULL)
      : { ...path(owner, name), guards: [has(owner, name)] };
  }
  const value = element(owner, key);
  return key.type === 'string'
    ? { ...value, guards: [operation(key, 'in', owner)] }
    : value;
}

/** Completes `a?.b`, which is `nil` instead of an error if `a` is missing. */
export function orNull(value: Value): Value {
  return value.isOptional && value.guards?.length
    ? conditional(all(value.guards), value, NULL)
    : value;
}

/** The condition under which a value is not `nil`. */
function isPresent(value: Value): Value {
  if (isKnown(value)) {
    return literal(value.known !== null);
  }
  const canBeNull = value.cel !== undefined && !value.type;
  return all([
    ...(value.guards ?? []),
    ...(canBeNull ? [operation(value, '!=', NULL)] : []),
  ]);
}

function translateBinary(
  { operator, ...operands }: Extract<Expr, { kind: 'binary' }>,
  scope: Scope,
): Value {
  const left = translate(operands.left, scope);
  const right = () => translate(operands.right, scope);
  switch (operator) {
    case '??': {
      const present = isPresent(left);
      if (present.isLiteral) {
        return present.known ? left : right();
      }
      const fallback = right();
      return {
        ...conditional(present, left, fallback),
        isOptional: fallback.isOptional,
        guards: fallback.guards?.length
          ? [operation(present, '||', all(fallback.guards))]
          : [],
      };
    }
    case '&&':
    case '||': {
      const full = () => operation(left, operator, right());
      return left.known === (operator === '||') ? orElse(full, left) : full();
    }
    case '==':
    case '!=':
      return compare(left, operator, right());
    case '+':
      return add(withQuotes(left), withQuotes(right()));
    case '/':
      return divide(left, right());
    case 'in': {
      const collection = right();
      return all([
        ...guardsOf(left, collection),
        operation(left, 'in', collection),
      ]);
    }
    case '..':
    case '**':
    case '^':
      return unknown(operator);
    default:
      return TEXT_OPERATORS.includes(operator)
        ? method(operator, [left, right()], 'boolean')
        : operation(left, operator, right());
  }
}

function guardsOf(...values: Value[]): Value[] {
  return values.flatMap(value => value.guards ?? []);
}

function withQuotes(value: Value): Value {
  return value.quoted ?? value;
}

/** Unlike CEL, expr-lang divides integers without rounding. */
function divide(left: Value, right: Value): Value {
  return derive(
    [left, right],
    (a, b) => `double(${print(a)}) / ${print(b, Level.unary)}`,
    { level: Level.product, type: 'number' },
  );
}

function add(left: Value, right: Value): Value {
  const sum = operation(left, '+', right);
  return sum.type === 'string' && !sum.isLiteral
    ? { ...sum, parts: concat(left, right).parts }
    : sum;
}

/** Compares values. A missing field is `nil` in Kargo, and an error in CEL. */
function compare(left: Value, operator: string, right: Value): Value {
  if (left.known === null || right.known === null) {
    const present = isPresent(left.known === null ? right : left);
    return operator === '!=' ? present : not(present);
  }
  if (left.guards?.length && right.guards?.length) {
    const equal = conditional(
      isPresent(left),
      all([...right.guards, operation(left, '==', right)]),
      not(isPresent(right)),
    );
    return operator === '==' ? equal : not(equal);
  }
  const guards = guardsOf(left, right);
  const comparison = operation(left, operator, right);
  return operator === '==' || guards.length === 0
    ? all([...guards, comparison])
    : operation(not(all(guards)), '||', comparison);
}

function translateCall(
  { name, args }: Extract<Expr, { kind: 'call' }>,
  scope: Scope,
): Value {
  if (MACROS.has(name) && args.length === 2) {
    return translatePredicate(name, translate(args[0], scope), args[1], scope);
  }
  const functions = { ...FUNCTIONS, ...scope.functions };
  if (!Object.hasOwn(functions, name)) {
    return unknown(`${name}()`);
  }
  const extra = args.length - functions[name].length;
  if (extra < 0 || extra > (OPTIONAL_ARGUMENTS[name] ?? 0)) {
    throw new Untranslatable(
      `\`${name}()\` has no equivalent with ${args.length} arguments.`,
    );
  }
  return functions[name](...args.map(arg => translate(arg, scope)));
}

function translatePredicate(
  name: string,
  items: Value,
  predicate: Expr,
  scope: Scope,
): Value {
  const outer = scope.variable('#')?.cel;
  const item = { cel: outer ? `${outer}_` : 'item' };
  const body = orNull(translate(predicate, bind(scope, '#', item)));
  const result = derive(
    [items, body],
    (target, test) =>
      `${print(target, Level.member)}.${MACROS.get(name)}(${item.cel}, ${print(
        test,
      )})`,
    { type: ['map', 'filter'].includes(name) ? 'list' : 'boolean' },
  );
  const count = call('size', [result], 'number');
  switch (name) {
    case 'none':
      return not(result);
    case 'count':
      return count;
    case 'find':
      return {
        ...element(result, literal(0)),
        guards: [operation(count, '>', literal(0))],
      };
    default:
      return result;
  }
}
