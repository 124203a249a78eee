/**
 * A subset of JSON Schema, extended for TypeScript types. Anything it cannot
 * express is not compared.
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
  /** Signature of a function or method. */
  call?: { takes: Schema[]; wants: number; gives: Schema };
  /** Type arguments of a generic type, such as a promise. */
  of?: Schema[];
  /** An unknown type, which is not compared. */
  opaque?: true;
  [limit: string]: unknown;
}

/** Resolves a `$ref`. */
export type Resolve = (ref: string) => Schema;

/** Creates a resolver for references such as `#/components/schemas/Freight`. */
export const resolverFor =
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

/** Resolves `$ref` and merges `allOf` into one schema. */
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

/** The allowed types, or an empty list if the schema does not specify any. */
export function typesOf({ type, ...schema }: Schema): string[] {
  if (type !== undefined) {
    return [type].flat();
  }
  return [
    ...new Set(valuesOf(schema)?.map(v => (v === null ? 'null' : typeof v))),
  ];
}

/** The allowed values, if the schema restricts them. */
export function valuesOf(schema: Schema): unknown[] | undefined {
  return 'const' in schema ? [schema.const] : schema.enum;
}

export function optionsOf(schema: Schema): Schema[] | undefined {
  return schema.anyOf ?? schema.oneOf;
}
