import { Breaks } from './breaks';
import { Exports } from './declarations';
import { pointingInto, Schema } from './schema';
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
  const breaks = new Breaks(pointingInto(then), pointingInto(now));
  return Object.entries(then.paths).flatMap(([path, methods]) =>
    Object.entries(methods).flatMap(([method, operation]) => {
      const call = `${method.toUpperCase()} ${path}`;
      const today = now.paths[path]?.[method];
      return today
        ? ofOperation(operation, today, breaks).map(what => `${call} ${what}`)
        : [`${call} was removed`];
    }),
  );
}

function ofOperation(
  then: ApiOperation,
  now: ApiOperation,
  breaks: Breaks,
): string[] {
  const asked = {
    then: parametersOf(then),
    now: parametersOf(now),
    side: 'taken' as const,
  };
  const body = { then: then.requestBody, now: now.requestBody };
  return [
    ...breaks.find(asked).map(what => `has incompatible input: ${what}`),
    ...(body.now?.required && !body.then ? ['requires a body'] : []),
    ...(body.then
      ? ofContent(body.then.content, body.now?.content, 'taken', breaks).map(
          what => `has incompatible input: ${what}`,
        )
      : []),
    ...Object.entries(then.responses)
      .flatMap(([status, { content = {} }]) =>
        now.responses[status]
          ? ofContent(content, now.responses[status].content, 'given', breaks)
          : [`${status} was removed`],
      )
      .map(what => `has incompatible output: ${what}`),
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
  breaks: Breaks,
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
    const breaks = new Breaks(pointingInto(schema), pointingInto(now[name]));
    const told = side === 'taken' ? 'input' : 'output';
    return breaks
      .find({ then: schema, now: now[name], side })
      .map(what => `The ${name} has incompatible ${told}: ${what}`);
  });
}

export function missingExports(
  released: Record<string, Exports>,
  present: Record<string, Exports>,
): string[] {
  const [then, now] = [released, present].map(withoutTexts);
  const breaks = new Breaks(pointingInto(then), pointingInto(now));
  return Object.entries(then).flatMap(([name, exports]) =>
    Object.entries(exports).flatMap(([exported, { value, schema }]) => {
      const today = now[name]?.[exported];
      if (!today || (value && !today.value)) {
        return [`${name} does not export ${exported}`];
      }
      const [given, taken] = (['given', 'taken'] as const).map(side =>
        breaks.find({ then: schema, now: today.schema, side }, exported),
      );
      // A type may be used as input, output or both, so only changes that break
      // both count. The rest is caught through the functions that use it.
      return (value ? given : given.filter(what => taken.includes(what))).map(
        what => `${name} has an incompatible export: ${what}`,
      );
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
