/**
 * A part of JSON Schema, with what types of TypeScript need besides. What it
 * does not speak of is not compared.
 */
export interface Schema {
  $ref?: string;
  type?: string | string[];
  enum?: unknown[];
  const?: unknown;
  properties?: Record<string, Schema>;
  required?: string[];
  items?: Schema;
  additionalProperties?: Schema | boolean;
  anyOf?: Schema[];
  oneOf?: Schema[];
  allOf?: Schema[];
  pattern?: string;
  /** Of a function or method. */
  call?: { takes: Schema[]; wants: number; gives: Schema };
  /** What a generic type is about, such as a promise. */
  of?: Schema[];
  /** Nothing is known of it. */
  opaque?: true;
  [limit: string]: unknown;
}

/** Where references of a schema point to. */
export type Resolve = (ref: string) => Schema;

/** For references such as `#/components/schemas/Freight`. */
export const pointingInto =
  (root: object): Resolve =>
  ref =>
    ref
      .split('/')
      .slice(1)
      .reduce<any>(
        (node, part) =>
          node?.[part.replaceAll('~1', '/').replaceAll('~0', '~')],
        root,
      ) ?? {};

/**
 * The schema that a reference stands for, and one schema for parts that hold
 * together.
 */
export function resolved(schema: Schema, resolve: Resolve): Schema {
  const { $ref, allOf, ...own } = schema;
  const parts = [...(allOf ?? []), ...($ref ? [resolve($ref)] : [])];
  return parts
    .map(part => resolved(part, resolve))
    .reduce(
      (all, part) => ({
        ...part,
        ...all,
        ...(part.properties && {
          properties: { ...part.properties, ...all.properties },
          required: [...(part.required ?? []), ...(all.required ?? [])],
        }),
      }),
      own,
    );
}

/** The types that a value may have; none where the schema does not say. */
export function typesOf({ type, ...schema }: Schema): string[] {
  if (type !== undefined) {
    return [type].flat();
  }
  return [
    ...new Set(valuesOf(schema)?.map(v => (v === null ? 'null' : typeof v))),
  ];
}

/** The values that alone are possible. */
export function valuesOf(schema: Schema): unknown[] | undefined {
  return 'const' in schema ? [schema.const] : schema.enum;
}

export function optionsOf(schema: Schema): Schema[] | undefined {
  return schema.anyOf ?? schema.oneOf;
}
