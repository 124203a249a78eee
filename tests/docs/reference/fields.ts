import { z } from 'zod';
import { code, codeList, sentence, table } from './markdown';

/** The JSON Schema keywords that the reference shows. */
export interface Schema {
  $ref?: string;
  $defs?: Record<string, Schema>;
  type?: string | string[];
  description?: string;
  default?: unknown;
  const?: unknown;
  enum?: unknown[];
  anyOf?: Schema[];
  items?: Schema;
  properties?: Record<string, Schema>;
  additionalProperties?: Schema | boolean;
  required?: string[];
  minimum?: number;
  maximum?: number;
  maxItems?: number;
  maxLength?: number;
  pattern?: string;
  /** Backstage's extension for configuration schemas. */
  visibility?: string;
  deepVisibility?: string;
}

/** A property of a schema, at any depth. */
export interface Field {
  /** Path from the root, such as `images[].name`. */
  key: string;
  required: boolean;
  schema: Schema;
}

/** The sentence that every duration field appends to its description. */
const DURATION_HINT = /\s*A duration such as .*$/;

/** Converts a Zod schema as users write it, before defaults and transforms. */
export function fromZod(schema: z.ZodType): Schema {
  return z.toJSONSchema(schema, {
    io: 'input',
    unrepresentable: 'any',
  }) as Schema;
}

/** Lists the properties of a schema depth first. `root` resolves references. */
export function fieldsOf(schema: Schema, root = schema, prefix = ''): Field[] {
  return Object.entries(schema.properties ?? {}).flatMap(([name, property]) => {
    const field = {
      key: prefix + name,
      required: schema.required?.includes(name) ?? false,
      schema: resolve(property, root),
    };
    return [field, ...nestedFields(field, root)];
  });
}

function nestedFields({ key, schema }: Field, root: Schema): Field[] {
  const container = schema.anyOf?.find(({ items }) => items) ?? schema;
  const { items, additionalProperties: values } = container;
  if (items) {
    return fieldsOf(resolve(items, root), root, `${key}[].`);
  }
  return typeof values === 'object' && values.properties
    ? fieldsOf(values, root, `${key}.<name>.`)
    : fieldsOf(container, root, `${key}.`);
}

/** Inlines a reference, unless it is to the recursive schema of any JSON value. */
function resolve({ $ref, ...schema }: Schema, root: Schema): Schema {
  const target = root.$defs?.[$ref?.split('/').pop() ?? ''];
  const isAnyJson = target?.anyOf?.some(({ type }) => type === 'null');
  const resolved = isAnyJson ? schema : { ...target, ...schema };
  const anyOf = resolved.anyOf?.map(option => resolve(option, root));
  return { ...resolved, anyOf };
}

/** Builds the table of the keys of a schema. Empty if there are none. */
export function fieldTable(fields: Field[]): string {
  const rows = fields.map(({ key, required, schema }) => [
    code(key),
    typeOf(schema),
    [
      required ? '**Required.**' : '',
      descriptionOf(schema),
      defaultOf(schema),
      [schema, schema.items].some(isSecret) ? 'Secret.' : '',
    ]
      .filter(Boolean)
      .join(' '),
  ]);
  return rows.length > 0 ? table(['Key', 'Type', 'Description'], rows) : '';
}

/** Returns the description as a sentence, without the hint on durations. */
export function descriptionOf({ description }: Schema): string {
  return sentence(description?.replace(DURATION_HINT, ''));
}

function defaultOf({ default: value, description = '' }: Schema): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return [undefined, '[]', '{}'].includes(text) || /\bDefault/.test(description)
    ? ''
    : `Default: ${code(text)}.`;
}

function isSecret(schema?: Schema): boolean {
  return (schema?.visibility ?? schema?.deepVisibility) === 'secret';
}

/** Describes the type of a value, with its limits. */
export function typeOf(schema: Schema): string {
  const isHumanDuration = schema.properties?.milliseconds;
  if (isHumanDuration || DURATION_HINT.test(schema.description ?? '')) {
    return 'duration';
  }
  if (schema.enum || schema.const !== undefined) {
    return codeList((schema.enum ?? [schema.const]).map(String));
  }
  const { type = 'any', anyOf, pattern } = schema;
  if (anyOf) {
    const types = new Set(anyOf.map(typeOf));
    if (types.has('duration')) {
      types.delete('string');
    }
    return [...types].join(' or ');
  }
  if (Array.isArray(type)) {
    // Documents accept `3` for `"3"` and the reverse. The intended type is first.
    return pattern || type.length > 2
      ? typeOf({ ...schema, type: type[0] })
      : type.join(' or ');
  }
  const { minimum, maximum = Infinity, maxItems, maxLength, items } = schema;
  if (type === 'array') {
    const list = items?.enum ? `list of ${typeOf(items)}` : 'list';
    return maxItems ? `${list} (max. ${maxItems})` : list;
  }
  if (type === 'object') {
    return Object.keys(schema.properties ?? {}).length > 0 ? 'object' : 'map';
  }
  if (minimum !== undefined) {
    return maximum < Number.MAX_SAFE_INTEGER
      ? `${type} (${minimum} to ${maximum})`
      : `${type} (min. ${minimum})`;
  }
  return maxLength ? `${type} (max. ${maxLength})` : type;
}
