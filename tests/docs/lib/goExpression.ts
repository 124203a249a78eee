class NoFieldsError extends Error {}

/**
 * Evaluates an expression of a trigger as far as the documentation writes such:
 * fields, `nil`, texts, `==`, `!=`, `in`, `and` and `or`. As in Argo CD, nothing has
 * no fields: such an expression is neither true nor false.
 *
 * @throws Error for anything else
 */
export function goExpression(text: string, values: object): unknown {
  const alternatives = text.split(' or ');
  if (alternatives.length > 1) {
    return alternatives.some(one => goExpression(one, values) === true);
  }
  try {
    const parts = text.split(' and ');
    return parts.length === 1
      ? evaluate(text, values)
      : parts.every(part => evaluate(part, values) === true);
  } catch (error) {
    if (error instanceof NoFieldsError) {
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
    throw new Error(`Nobody knows what ${text} is in an expression.`);
  }
  return text.split('.').reduce<unknown>((found, key) => {
    if (found === undefined) {
      throw new NoFieldsError();
    }
    return (found as Record<string, unknown>)[key];
  }, values);
}
