import { NUMBER_STRING, BOOLEAN_STRING } from './meaning/coerce';

export type JsonSchema = Record<string, unknown>;

/**
 * Stores the schemas of list items in `$defs`. A single item is accepted in
 * place of a list, so each item schema would otherwise appear twice.
 */
export class ItemDefinitions {
  constructor(
    readonly definitions: Record<string, JsonSchema> = {},
    readonly prefix = '',
  ) {}

  /** Returns a view that adds to the same definitions, under prefixed names. */
  prefixed(prefix: string): ItemDefinitions {
    return new ItemDefinitions(this.definitions, `${prefix}.`);
  }

  refer(key: string, schema: JsonSchema): JsonSchema {
    const name = `${this.prefix}${key}`;
    const text = JSON.stringify(schema);
    let uniqueName = name;
    for (let count = 2; this.definitions[uniqueName]; count++) {
      if (JSON.stringify(this.definitions[uniqueName]) === text) {
        break;
      }
      uniqueName = `${name}${count}`;
    }
    this.definitions[uniqueName] = schema;
    return { $ref: `#/$defs/${uniqueName}` };
  }
}

export interface WidenOptions {
  items: ItemDefinitions;
  /** Whether `${{ }}` can replace the value of any key or list item. */
  expressions?: boolean;
  /** Returns keywords to add to the object at the key `name`. */
  extend?(schema: JsonSchema, name: string): JsonSchema | undefined;
}

const EXPRESSION = { type: 'string', pattern: '\\$\\{\\{' };

function orExpression(schema: JsonSchema): JsonSchema {
  const { description, default: fallback, type, ...rest } = schema;
  const acceptsAnyString =
    Object.keys(rest).length === 0 &&
    [type ?? 'string'].flat().includes('string');
  return acceptsAnyString
    ? schema
    : {
        description,
        default: fallback,
        anyOf: [{ type, ...rest }, EXPRESSION],
      };
}

/**
 * Extends a schema with the alternative forms that `coerceToSchema` accepts.
 */
export function widened(
  schema: JsonSchema,
  name: string,
  options: WidenOptions,
): JsonSchema {
  const widen = (part: unknown, key = name) =>
    widened(part as JsonSchema, key, options);
  const asValue = options.expressions
    ? orExpression
    : (part: JsonSchema) => part;
  const widenChild = (part: unknown, key = name) => asValue(widen(part, key));
  const wide: JsonSchema = { ...schema };
  if (schema.properties) {
    wide.properties = Object.fromEntries(
      Object.entries(schema.properties).map(([key, part]) => [
        key,
        widenChild(part, key),
      ]),
    );
  }
  if (typeof schema.additionalProperties === 'object') {
    wide.additionalProperties = widenChild(schema.additionalProperties);
  }
  if (Array.isArray(schema.anyOf)) {
    wide.anyOf = schema.anyOf.map(part => widen(part));
  } else if (Array.isArray(schema.oneOf) && schema.type === undefined) {
    // Widened alternatives can overlap.
    wide.anyOf = schema.oneOf.map(part => widen(part));
    delete wide.oneOf;
  }
  if (schema.enum || 'const' in schema) {
    return wide;
  }
  switch (schema.type) {
    case 'string':
      return {
        ...wide,
        type: ['string', 'number', 'boolean'],
        ...(typeof schema.pattern === 'string' && {
          pattern: schema.pattern.replace(
            /^\^(.*[^\\])\$$/,
            (_, inner) => `^\\s*(?:${inner})\\s*$`,
          ),
        }),
      };
    case 'boolean':
      return {
        ...wide,
        type: ['boolean', 'string'],
        pattern: BOOLEAN_STRING.source,
      };
    case 'integer':
    case 'number':
      return {
        ...wide,
        type: [schema.type, 'string'],
        pattern: NUMBER_STRING.source,
      };
    case 'array': {
      const { description, ...list } = wide;
      const plain = widen(schema.items || {});
      const item = plain.properties ? options.items.refer(name, plain) : plain;
      return { description, anyOf: [{ ...list, items: asValue(item) }, item] };
    }
    case 'object':
      return { ...wide, ...options.extend?.(wide, name) };
    default:
      return wide;
  }
}
