import { didYouMean, formatCodeList, formatValue } from '../../lib/suggest';
import { childrenOf, Expr, loopBody } from '../../expression/syntax';
import { textOf } from '../../expression/uses';
import { ANY, Shape } from './shapes';

/** A variable and its keys. A computed key is undefined. */
type Access = [variable: string, ...keys: Array<string | undefined>];

/** The fields that an expression reads, and those whose presence it tests. */
export interface Accesses {
  read: Access[];
  tested: Access[];
}

export function accessesOf(root: Expr): Accesses {
  const found: Accesses = { read: [], tested: [] };
  const visit = (node: Expr, bound: string[]) => {
    const kind = node.exprKind;
    if (kind.case === 'comprehensionExpr') {
      const body = loopBody(kind.value);
      const inner = [...bound, kind.value.iterVar];
      for (const child of childrenOf(node)) {
        visit(child, body.includes(child) ? inner : bound);
      }
      return;
    }
    const tested = testOf(node);
    const access = tested ?? accessOf(node);
    if (access && !bound.includes(access[0])) {
      found[tested ? 'tested' : 'read'].push(access);
    }
    childrenOf(node).forEach(child => visit(child, bound));
  };
  visit(root, []);
  return found;
}

/** Recognizes `has(a.b)` and `'b' in a`. */
function testOf(node: Expr): Access | undefined {
  const kind = node.exprKind;
  if (kind.case === 'callExpr' && kind.value.function === '@in') {
    const [key, map] = kind.value.args;
    return withKey(map, textOf(key));
  }
  return kind.case === 'selectExpr' && kind.value.testOnly
    ? accessOf(node)
    : undefined;
}

function accessOf({ exprKind: kind }: Expr): Access | undefined {
  if (kind.case === 'identExpr') {
    return [kind.value.name];
  }
  if (kind.case === 'selectExpr') {
    return withKey(kind.value.operand, kind.value.field);
  }
  return kind.case === 'callExpr' && kind.value.function === '_[_]'
    ? withKey(kind.value.args[0], textOf(kind.value.args[1]))
    : undefined;
}

function withKey(node: Expr | undefined, key?: string): Access | undefined {
  const access = node && accessOf(node);
  return access && [...access, key];
}

/**
 * Returns a message for each field that is read but cannot exist. A field whose
 * presence is tested counts as optional.
 */
export function unknownFields(
  { read, tested }: Accesses,
  variables: ReadonlyMap<string, Shape>,
): string[] {
  const optional = new Set(tested.map(formatAccess));
  // Every prefix of an access is also listed, so only the last key matters.
  return read.flatMap(access => {
    const [variable, ...keys] = access;
    const name = keys.pop();
    const { fields, rest } = keys.reduce(
      memberOf,
      variables.get(variable) ?? ANY,
    );
    const text = formatAccess(access);
    if (!name || !fields || rest || fields.has(name) || optional.has(text)) {
      return [];
    }
    const available =
      fields.size > 0
        ? ` Available: ${formatCodeList(fields.keys())}.`
        : ' None are available here.';
    return `Unknown field ${formatValue(text)}.${
      didYouMean(name, fields.keys()) || available
    }`;
  });
}

function memberOf({ fields, rest }: Shape, key: string | undefined): Shape {
  if (key === undefined) {
    return fields ? ANY : (rest ?? ANY);
  }
  return fields?.get(key) ?? rest ?? ANY;
}

function formatAccess([variable, ...keys]: Access): string {
  return keys.reduce<string>((text, key) => {
    if (key === undefined) {
      return `${text}[…]`;
    }
    return /^[a-z_]\w*$/i.test(key) ? `${text}.${key}` : `${text}['${key}']`;
  }, variable);
}
