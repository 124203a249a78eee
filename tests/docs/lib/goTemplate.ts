/** What a template may speak of. */
interface Values {
  app: unknown;
  context: unknown;
  now: Date;
  /** The current element of a `range`. */
  item?: Record<string, unknown>;
}

/**
 * Fills in a Go template as far as the documentation writes such: a few
 * functions of Sprig, one `range` with one `if` per line, fields, and the time.
 *
 * @throws Error for anything else
 */
export function goTemplate(template: string, values: Values): string {
  const evaluate = (text: string) => call(tokensOf(text), values);
  const expanded = template
    .replace(/\{\{ range (.+?) \}\}(.*)\{\{ end \}\}/g, (_, list, body) =>
      (evaluate(list) as Array<Values['item']>)
        .map(item => goTemplate(body, { ...values, item }))
        .join(''),
    )
    .replace(/\{\{ if (.+?) \}\}(.*)\{\{ end \}\}/g, (_, test, body) =>
      evaluate(test) ? body : '',
    );
  return expanded.replace(/\{\{\s*(.+?)\s*\}\}/g, (_, pipeline: string) => {
    const [first, ...filters] = pipeline.split(' | ');
    if (filters.join() !== 'toJson') {
      throw new Error(`Nobody knows how to write ${pipeline}`);
    }
    return JSON.stringify(call(tokensOf(first), values));
  });
}

const NOW = '(call .time.Now).UTC.Format "2006-01-02T15:04:05.000Z07:00"';

function tokensOf(text: string): string[] {
  return text === NOW ? ['now'] : text.match(/"[^"]*"|[()]|[^\s()]+/g) ?? [];
}

/** Takes the tokens up to the end, or to the bracket that ends the call. */
function call(tokens: string[], values: Values): unknown {
  if (tokens[0].startsWith('.')) {
    return argument(tokens, values);
  }
  const name = tokens.shift();
  const given: unknown[] = [];
  while (tokens.length > 0 && tokens[0] !== ')') {
    given.push(argument(tokens, values));
  }
  switch (name) {
    case 'now':
      return values.now.toISOString();
    case 'list':
      return given;
    case 'dict':
      return {};
    case 'not':
      return !given[0];
    case 'or':
      return given.find(Boolean);
    case 'empty':
      return Object.keys(given[0] ?? {}).length === 0;
    case 'ternary':
      return given[2] ? given[0] : given[1];
    case 'pick':
      return Object.fromEntries(
        Object.entries(given[0] ?? {}).filter(([key]) => given.includes(key)),
      );
    case 'dig':
      return dig(given);
    case 'printf':
      return given
        .slice(1)
        .reduce<string>(
          (told, value) => told.replace('%s', String(value)),
          String(given[0]),
        );
    default:
      throw new Error(`There is no function ${name}`);
  }
}

function argument(tokens: string[], values: Values): unknown {
  const token = tokens.shift() ?? '';
  if (token === '(') {
    const value = call(tokens, values);
    tokens.shift();
    return value;
  }
  if (!token.startsWith('.')) {
    return JSON.parse(token);
  }
  if (token === '.') {
    return values.item;
  }
  const [, root, ...path] = token.split('.');
  const start = { app: values.app, context: values.context, ...values.item }[
    root
  ];
  return path.reduce<unknown>(
    (found, key) => (found as Record<string, unknown>)[key],
    start,
  );
}

/** The keys, what stands in for a missing one, and where they are looked up. */
function dig(given: unknown[]): unknown {
  const [fallback, start] = given.slice(-2);
  let found = start;
  for (const key of given.slice(0, -2).map(String)) {
    if (!Object.hasOwn(found as object, key)) {
      return fallback;
    }
    found = (found as Record<string, unknown>)[key];
  }
  return found;
}
