class NilFieldError extends Error {}

/**
 * Evaluates the subset of Argo CD trigger expressions that the documentation
 * uses: fields, `nil`, strings, `==`, `!=`, `in`, `and` and `or`. As in Argo CD,
 * an expression that reads a field of `nil` is neither true nor false.
 *
 * @throws Error for unsupported syntax
 */
export function goExpression(text: string, values: object): unknown {
  const alternatives = text.split(' or ');
  if (alternatives.length > 1) {
    return alternatives.some(part => goExpression(part, values) === true);
  }
  try {
    const parts = text.split(' and ');
    return parts.length === 1
      ? evaluate(text, values)
      : parts.every(part => evaluate(part, values) === true);
  } catch (error) {
    if (error instanceof NilFieldError) {
      return undefined;
    }
    throw error;
  }
}

function evaluate(text: string, values: object): unknown {
  const [, left, operator, right] =
    /^(\S+) (==|!=|in) (\S+|\[.+\])$/.exec(text.trim()) ?? [];
  switch (operator) {
    case '==':
      return operand(left, values) === operand(right, values);
    case '!=':
      return operand(left, values) !== operand(right, values);
    case 'in':
      return right
        .slice(1, -1)
        .split(', ')
        .map(item => operand(item, values))
        .includes(operand(left, values));
    default:
      return operand(text, values);
  }
}

function operand(text: string, values: object): unknown {
  if (text === 'nil') {
    return undefined;
  }
  const [, quoted] = /^'([^']*)'$/.exec(text) ?? [];
  if (quoted !== undefined) {
    return quoted;
  }
  if (!/^\w+(\.\w+)*$/.test(text)) {
    throw new Error(`Unsupported operand: ${text}`);
  }
  return text.split('.').reduce<unknown>((found, key) => {
    if (found === undefined) {
      throw new NilFieldError();
    }
    return (found as Record<string, unknown>)[key];
  }, values);
}
