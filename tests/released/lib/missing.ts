import { BreakingChanges } from './BreakingChanges';
import { Exports } from './declarations';
import { resolverFor, Schema } from './schema';
import { ApiContent, ApiOperation, OpenApi, Surface } from './surface';

/** Lists the breaking changes since a release, one message each. */
export function missing(then: Surface, now: Surface): string[] {
  return [
    ...missingCalls(then.api, now.api),
    ...missingSchemas(then.taken, now.taken, 'taken'),
    ...missingSchemas(then.given, now.given, 'given'),
    ...missingExports(then.exports, now.exports),
    ...Object.entries(then.names).flatMap(([kind, names]) =>
      names
        .filter(name => !now.names[kind]?.includes(name))
        .map(name => `The ${kind} ${name} was removed`),
    ),
  ];
}

export function missingCalls(then: OpenApi, now: OpenApi): string[] {
  const breaks = new BreakingChanges(resolverFor(then), resolverFor(now));
  return Object.entries(then.paths).flatMap(([path, methods]) =>
    Object.entries(methods).flatMap(([method, operation]) => {
      const call = `${method.toUpperCase()} ${path}`;
      const current = now.paths[path]?.[method];
      return current
        ? ofOperation(operation, current, breaks).map(
            problem => `${call} ${problem}`,
          )
        : [`${call} was removed`];
    }),
  );
}

function ofOperation(
  then: ApiOperation,
  now: ApiOperation,
  breaks: BreakingChanges,
): string[] {
  const parameters = {
    then: parametersOf(then),
    now: parametersOf(now),
    side: 'taken' as const,
  };
  const body = { then: then.requestBody, now: now.requestBody };
  return [
    ...breaks
      .find(parameters)
      .map(problem => `has incompatible input: ${problem}`),
    ...(body.now?.required && !body.then ? ['requires a body'] : []),
    ...(body.then
      ? ofContent(body.then.content, body.now?.content, 'taken', breaks).map(
          problem => `has incompatible input: ${problem}`,
        )
      : []),
    ...Object.entries(then.responses)
      .flatMap(([status, { content = {} }]) =>
        now.responses[status]
          ? ofContent(content, now.responses[status].content, 'given', breaks)
          : [`${status} was removed`],
      )
      .map(problem => `has incompatible output: ${problem}`),
  ];
}

/** Combines the query and header parameters into one object schema. */
function parametersOf({ parameters }: ApiOperation): Schema {
  const named = parameters.map(
    ({ name, in: place, schema }): [string, Schema] => [
      `${place} ${name}`,
      schema,
    ],
  );
  return {
    type: 'object',
    properties: Object.fromEntries(named),
    required: named
      .map(([name]) => name)
      .filter((_, index) => parameters[index].required),
  };
}

function ofContent(
  then: ApiContent,
  now: ApiContent = {},
  side: 'taken' | 'given',
  breaks: BreakingChanges,
): string[] {
  return Object.entries(then).flatMap(([kind, { schema }]) =>
    now[kind]
      ? breaks.find({ then: schema, now: now[kind].schema, side })
      : [`${kind} was removed`],
  );
}

export function missingSchemas(
  then: Record<string, Schema>,
  now: Record<string, Schema>,
  side: 'taken' | 'given',
): string[] {
  return Object.entries(then).flatMap(([name, schema]) => {
    if (!now[name]) {
      return [`The ${name} was removed`];
    }
    const breaks = new BreakingChanges(
      resolverFor(schema),
      resolverFor(now[name]),
    );
    const direction = side === 'taken' ? 'input' : 'output';
    return breaks
      .find({ then: schema, now: now[name], side })
      .map(problem => `The ${name} has incompatible ${direction}: ${problem}`);
  });
}

export function missingExports(
  released: Record<string, Exports>,
  present: Record<string, Exports>,
): string[] {
  const [then, now] = [released, present].map(withoutTexts);
  const breaks = new BreakingChanges(resolverFor(then), resolverFor(now));
  return Object.entries(then).flatMap(([name, exports]) =>
    Object.entries(exports).flatMap(([exported, { value, schema }]) => {
      const current = now[name]?.[exported];
      if (!current || (value && !current.value)) {
        return [`${name} does not export ${exported}`];
      }
      const [given, taken] = (['given', 'taken'] as const).map(side =>
        breaks.find({ then: schema, now: current.schema, side }, exported),
      );
      // A type may be used as input, output or both, so only changes that break
      // both count. The rest is caught through the functions that use it.
      return (
        value ? given : given.filter(problem => taken.includes(problem))
      ).map(problem => `${name} has an incompatible export: ${problem}`);
    }),
  );
}

/** Translations may change, even single words; their keys may not. */
function withoutTexts(packages: Record<string, Exports>) {
  return JSON.parse(JSON.stringify(packages), (name, value) =>
    name === 'promotionsTranslationRef'
      ? JSON.parse(JSON.stringify(value), (_, inner) =>
          typeof inner?.const === 'string' ? { type: 'string' } : inner,
        )
      : value,
  ) as Record<string, Exports>;
}
