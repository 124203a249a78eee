import { checkExpression, evaluateExpression } from './evaluate';
import { ExpressionError } from './ExpressionError';

describe('evaluateExpression', () => {
  it.each<[string, Record<string, unknown>, unknown]>([
    // Whole JSON numbers are integers
    ['freight.metadata.risk < 3', { freight: { metadata: { risk: 2 } } }, true],
    ['x + 1', { x: 2 }, 3],
    ['7 / x', { x: 2 }, 3],
    ['list[x]', { list: ['a', 'b'], x: 1 }, 'b'],
    ['x == 2.0', { x: 2 }, true],
    ['x in [1, 2]', { x: 2 }, true],
    ['x in [1.0, 2.0]', { x: 2 }, true],
    // Mixed integer and double arithmetic
    ['x < 3', { x: 2.5 }, true],
    ['x * 2', { x: 2.5 }, 5],
    ['2 * x', { x: 2.5 }, 5],
    ['x + 1', { x: 0.5 }, 1.5],
    ['1 - x', { x: 0.5 }, 0.5],
    ['x / 2', { x: 5.5 }, 2.75],
    ['-x', { x: 1.5 }, -1.5],
    ['x', { x: 1e20 }, 1e20],
    // Text
    ["'v' + tag", { tag: '1.2' }, 'v1.2'],
    ["tag.replace('v', '')", { tag: 'v1.2' }, '1.2'],
    ["tag.split('.')[0]", { tag: '1.2' }, '1'],
    ["['a', 'b'].join('-')", {}, 'a-b'],
    ["' A '.trim().lowerAscii()", {}, 'a'],
    ["'6.1.0'.matches('^6\\\\.')", {}, true],
    ["size('äö')", {}, 2],
    ['string(1) + string(1.5) + string(true)', {}, '11.5true'],
    // Maps and lists
    [
      "'hotfix' in freight.labels",
      { freight: { labels: { hotfix: '' } } },
      true,
    ],
    ["'hotfix' in labels", { labels: {} }, false],
    ['has(a.b)', { a: {} }, false],
    // A key with a null value exists, and null is not a number
    ["'risk' in metadata", { metadata: { risk: null } }, true],
    ['has(metadata.risk)', { metadata: { risk: null } }, true],
    ["'cost' in metadata", { metadata: { risk: null } }, false],
    ['has(metadata.cost)', { metadata: { risk: null } }, false],
    ["'a' in {'a': null} && has({'a': null}.a)", {}, true],
    ['1 in {1: null} && 1 in {1u: null}', {}, true],
    ['metadata.risk == null', { metadata: { risk: null } }, true],
    ['metadata.risk != null', { metadata: { risk: null } }, false],
    ['metadata.risk == 0', { metadata: { risk: null } }, false],
    ["a['x y'].z", { a: { 'x y': { z: 1 } } }, 1],
    ["{'a': 1}['a']", {}, 1],
    ["{1: 'one'}[1]", {}, 'one'],
    ["{1: 'one'}[1.0]", {}, 'one'],
    ['[1, 2, 3].filter(x, x > 1).map(x, x * 2)', {}, [4, 6]],
    ['a.all(k, a[k] > 0)', { a: { x: 1, y: 2 } }, true],
    ['[1, 2].exists_one(x, x == 2)', {}, true],
    ['[1] + [2, 3]', {}, [1, 2, 3]],
    ['[[1]] == [[1]]', {}, true],
    ["{'a': {'b': [1, null, true]}}", {}, { a: { b: [1, null, true] } }],
    ["{1: 'x', true: 'y'}", {}, { '1': 'x', true: 'y' }],
    // Logic
    ['a || b', { a: false, b: true }, true],
    ["a ? 'x' : 'y'", { a: false }, 'y'],
    ['true || nope', {}, true],
    ['type(x) == int', { x: 1 }, true],
    [
      "timestamp('2026-01-01T10:00:00Z') < timestamp('2026-01-01T11:00:00Z')",
      {},
      true,
    ],
    ["duration('90m') > duration('1h')", {}, true],
    ['x', { x: null }, null],
    ['x', { x: '' }, ''],
    ['9007199254740991', {}, 9007199254740991],
    ['3u', {}, 3],
  ])('evaluates %s with %j to %j', (expression, context, result) => {
    expect(evaluateExpression(expression, context)).toEqual(result);
  });

  it.each<[string, Record<string, unknown>, string]>([
    ['', {}, 'The expression is empty.'],
    ['nonsense(', {}, "Invalid expression: unexpected '(' at character 9."],
    ['1 +', {}, "Invalid expression: unexpected '+' at character 3."],
    ['[1', {}, 'Invalid expression: unexpected end of input at character 3.'],
    [
      '[1,\n ?]',
      {},
      "Invalid expression: unexpected '?' at line 2, character 2.",
    ],
    ['nope', {}, "Unknown variable 'nope'."],
    ['nope.x', {}, "Unknown variable 'nope'."],
    ['a.nope.x', { a: {} }, "Field 'nope' not found."],
    ["a['nope']", { a: {} }, "Field 'nope' not found."],
    ['a[3]', { a: [1] }, 'index 3 is out of range for a list of size 1'],
    ["a['x']", { a: [1] }, 'list indexes must be numbers'],
    ['nope(1)', {}, "Unknown function 'nope'."],
    ["1 + 'a'", {}, 'no matching overload'],
    [
      "!('risk' in metadata) || metadata.risk < 3",
      { metadata: { risk: null } },
      "Cannot apply '<' to null. Check the value first",
    ],
    ['1 / 0', {}, 'divide by zero'],
    ['9223372036854775807 + 1', {}, 'overflow'],
    ['9007199254740993', {}, 'too large to represent exactly'],
    ['1.0 / 0.0', {}, 'not a finite number'],
    ["timestamp('2026-01-01T10:00:00Z')", {}, 'Convert it'],
    ['int', {}, 'Convert it'],
    ["b'abc'", {}, 'Convert it'],
    ["'a'.matches('(')", {}, 'missing'],
    ['google.protobuf.Int32Value{value: 1}', {}, 'Use a map'],
  ])('rejects %s with %j: %s', (expression, context, message) => {
    const run = () => evaluateExpression(expression, context);
    expect(run).toThrow(ExpressionError);
    expect(run).toThrow(message);
  });

  it('calls custom functions', () => {
    const functions = {
      always: () => true,
      status: (id: unknown) => (id === 'build' ? 'Succeeded' : 'Failed'),
    };
    expect(
      evaluateExpression(
        "always() && status('build') == 'Succeeded'",
        {},
        { functions },
      ),
    ).toBe(true);
    // The plan is cached, but its functions are not.
    expect(
      evaluateExpression(
        "always() && status('build') == 'Succeeded'",
        {},
        {
          functions: { always: () => false, status: functions.status },
        },
      ),
    ).toBe(false);
    expect(() => evaluateExpression('always()', {})).toThrow(
      "Unknown function 'always'.",
    );
  });

  it('is reentrant', () => {
    const inner = (text: unknown) =>
      evaluateExpression(String(text), { x: 20 });
    expect(
      evaluateExpression(
        "x + eval('x + 1') + x",
        { x: 1 },
        { functions: { eval: inner } },
      ),
    ).toBe(23);
  });

  it('reads only own properties of the context', () => {
    expect(() => evaluateExpression('constructor', {})).toThrow(
      "Unknown variable 'constructor'.",
    );
    expect(() => evaluateExpression('x.constructor', { x: {} })).toThrow(
      "Field 'constructor' not found.",
    );
    expect(() => evaluateExpression('x.__proto__', { x: {} })).toThrow(
      "Field '__proto__' not found.",
    );
    expect(evaluateExpression('x.length', { x: { length: 3 } })).toBe(3);
  });

  it('keeps hostile keys as plain data', () => {
    const result = evaluateExpression("{'__proto__': {'polluted': true}}", {});
    expect(Object.keys(result as object)).toEqual(['__proto__']);
    expect(Object.getPrototypeOf(result)).toBe(Object.prototype);
    expect(({} as Record<string, unknown>).polluted).toBeUndefined();
  });

  it('omits non-JSON values from the context', () => {
    expect(
      evaluateExpression('has(x.f) || has(x.u)', {
        x: { f: () => 1, u: undefined },
      }),
    ).toBe(false);
    expect(() => evaluateExpression('x', { x: undefined })).toThrow(
      "Unknown variable 'x'.",
    );
  });
});

describe('checkExpression', () => {
  it('accepts a valid expression without values', () => {
    expect(() => checkExpression('a.b.c > 1 && d.all(x, x.y)')).not.toThrow();
  });

  it.each([
    ['a &&', 'Invalid expression'],
    ['now() > 1', "Unknown function 'now'."],
    ["a.exec('x')", "Unknown function 'exec'."],
    [
      "imageFrom('ghcr.io/x').Tag",
      "Unknown function 'imageFrom'. Use `freight.images.<name>`, or `freight.origins.<origin>.images.<name>` for a specific origin.",
    ],
    ['b', "Unknown variable 'b'. Available: a."],
    ['a.map(x, y)', "Unknown variable 'y'."],
    ['a.map(x, x) == x', "Unknown variable 'x'."],
  ])('rejects %s: %s', (expression, message) => {
    expect(() => checkExpression(expression, { variables: ['a'] })).toThrow(
      message,
    );
  });

  it('accepts the functions and variables of its scope', () => {
    const scope = { variables: ['outputs'], functions: ['always'] };
    expect(() =>
      checkExpression(
        "always() && outputs['step-1'].list.exists(x, x > 1)",
        scope,
      ),
    ).not.toThrow();
    expect(() =>
      checkExpression('type(outputs) == map', { variables: ['outputs'] }),
    ).not.toThrow();
  });
});
