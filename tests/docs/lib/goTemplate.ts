/** Variables available to a template. */
interface Values {
  app: unknown;
  context: unknown;
  now: Date;
  /** The current element of a `range`. */
  item?: Record<string, unknown>;
}

/**
 * Renders the subset of Go templates that the documentation uses: a few Sprig
 * functions, one `range` with one `if` per line, fields, and the time.
 *
 * @throws Error for unsupported syntax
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
      throw new Error(`Unsupported pipeline: ${pipeline}`);
    }
    return JSON.stringify(call(tokensOf(first), values));
  });
}

const NOW = '(call .time.Now).UTC.Format "2006-01-02T15:04:05.000Z07:00"';

function tokensOf(text: string): string[] {
  return text === NOW ? ['now'] : (text.match(/"[^"]*"|[()]|[^\s()]+/g) ?? []);
}

/** Evaluates a call, consuming tokens up to its closing parenthesis or the end. */
function call(tokens: string[], values: Values): unknown {
  if (tokens[0].startsWith('.')) {
    return argument(tokens, values);
  }
  const name = tokens.shift();
  const args: unknown[] = [];
  while (tokens.length > 0 && tokens[0] !== ')') {
    args.push(argument(tokens, values));
  }
  switch (name) {
    case 'now':
      return values.now.toISOString();
    case 'list':
      return args;
    case 'dict':
      return {};
    case 'not':
      return !args[0];
    case 'or':
      return args.find(Boolean);
    case 'empty':
      return Object.keys(args[0] ?? {}).length === 0;
    case 'ternary':
      return args[2] ? args[0] : args[1];
    case 'pick':
      return Object.fromEntries(
        Object.entries(args[0] ?? {}).filter(([key]) => args.includes(key)),
      );
    case 'dig':
      return dig(args);
    case 'printf':
      return args
        .slice(1)
        .reduce<string>(
          (text, value) => text.replace('%s', String(value)),
          String(args[0]),
        );
    default:
      throw new Error(`Unsupported function: ${name}`);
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

/** Sprig's `dig`. The arguments are the keys, the fallback and the object. */
function dig(args: unknown[]): unknown {
  const [fallback, start] = args.slice(-2);
  let found = start;
  for (const key of args.slice(0, -2).map(String)) {
    if (!Object.hasOwn(found as object, key)) {
      return fallback;
    }
    found = (found as Record<string, unknown>)[key];
  }
  return found;
}
