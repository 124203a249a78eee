/** What a template may speak of. */
interface Values {
  app: unknown;
  context: unknown;
  now: Date;
}

/**
 * Fills in a Go template as far as the documentation writes such: `dig`,
 * `printf`, `list` and `toJson` of Sprig, fields, and the present time.
 *
 * @throws Error for anything else
 */
export function goTemplate(template: string, values: Values): string {
  return template.replace(/\{\{\s*(.+?)\s*\}\}/g, (_, pipeline: string) => {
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
  if (token.startsWith('"')) {
    return JSON.parse(token);
  }
  const [, root, ...path] = token.split('.');
  const start = { app: values.app, context: values.context }[root];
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
