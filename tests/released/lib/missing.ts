import { Breaks } from './breaks';
import { Exports } from './declarations';
import { pointingInto, Schema } from './schema';
import { ApiContent, ApiOperation, OpenApi, Surface } from './surface';

/** What a release offered and the project no longer does, a sentence each. */
export function missing(then: Surface, now: Surface): string[] {
  return [
    ...missingCalls(then.api, now.api),
    ...missingSchemas(then.taken, now.taken, 'taken'),
    ...missingSchemas(then.given, now.given, 'given'),
    ...missingExports(then.exports, now.exports),
    ...Object.entries(then.names).flatMap(([kind, names]) =>
      names
        .filter(name => !now.names[kind]?.includes(name))
        .map(name => `There is no ${kind} ${name}`),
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
        : [`There is no ${call}`];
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
    ...breaks.find(asked).map(what => `no longer takes the same: ${what}`),
    ...(body.now?.required && !body.then ? ['wants a body'] : []),
    ...(body.then
      ? ofContent(body.then.content, body.now?.content, 'taken', breaks).map(
          what => `no longer takes the same: ${what}`,
        )
      : []),
    ...Object.entries(then.responses)
      .flatMap(([status, { content = {} }]) =>
        now.responses[status]
          ? ofContent(content, now.responses[status].content, 'given', breaks)
          : [`${status} is gone`],
      )
      .map(what => `no longer answers the same: ${what}`),
  ];
}

/** As one object, in which those of the query and of headers have fields. */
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
      : [`${kind} is gone`],
  );
}

export function missingSchemas(
  then: Record<string, Schema>,
  now: Record<string, Schema>,
  side: 'taken' | 'given',
): string[] {
  return Object.entries(then).flatMap(([name, schema]) => {
    if (!now[name]) {
      return [`There is no ${name}`];
    }
    const breaks = new Breaks(pointingInto(schema), pointingInto(now[name]));
    const told = side === 'taken' ? 'takes' : 'gives';
    return breaks
      .find({ then: schema, now: now[name], side })
      .map(what => `The ${name} no longer ${told} the same: ${what}`);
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
      // Who uses a type may write it, read it or both: what counts is what
      // neither can go on with. The functions that it is used in tell the rest.
      return (value ? given : given.filter(what => taken.includes(what))).map(
        what => `${name} no longer exports the same: ${what}`,
      );
    }),
  );
}

/** Texts of the pages may change, even those of one word; their keys may not. */
function withoutTexts(packages: Record<string, Exports>) {
  return JSON.parse(JSON.stringify(packages), (name, value) =>
    name === 'promotionsTranslationRef'
      ? JSON.parse(JSON.stringify(value), (_, inner) =>
          typeof inner?.const === 'string' ? { type: 'string' } : inner,
        )
      : value,
  ) as Record<string, Exports>;
}
