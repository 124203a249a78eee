import { z } from 'zod';
import { NUMBER, YES_OR_NO } from './meaning/asMeant';
import { pipelineDocumentSchema } from './schema/pipeline';

type JsonSchema = Record<string, unknown>;

/**
 * Deduplicates list item schemas into `$defs`, since an item can also replace
 * its list.
 */
class Items {
  readonly definitions: Record<string, JsonSchema> = {};

  refer(name: string, schema: JsonSchema): JsonSchema {
    const text = JSON.stringify(schema);
    let free = name;
    for (let count = 2; this.definitions[free]; count++) {
      if (JSON.stringify(this.definitions[free]) === text) {
        break;
      }
      free = `${name}${count}`;
    }
    this.definitions[free] = schema;
    return { $ref: `#/$defs/${free}` };
  }
}

/**
 * Returns the JSON Schema (draft 2020-12) of pipeline documents, for editors.
 * It covers the structure, including shorthand forms. Only
 * `parsePipelineDocument` checks consistency across the document.
 *
 * @public
 */
export function pipelineJsonSchema(): Record<string, unknown> {
  const schema = z.toJSONSchema(pipelineDocumentSchema, {
    target: 'draft-2020-12',
    io: 'input',
  });
  const items = new Items();
  return {
    ...widened(schema, 'document', items),
    $defs: { ...schema.$defs, ...items.definitions },
    title: 'Promotions for Backstage pipeline',
  };
}

/**
 * Extends a schema with the alternative forms that `coerceToSchema` accepts.
 */
function widened(schema: JsonSchema, name: string, items: Items): JsonSchema {
  const within = (part: unknown, key = name) =>
    widened(part as JsonSchema, key, items);
  const wide: JsonSchema = { ...schema };
  if (schema.properties) {
    wide.properties = Object.fromEntries(
      Object.entries(schema.properties).map(([key, part]) => [
        key,
        within(part, key),
      ]),
    );
  }
  if (typeof schema.additionalProperties === 'object') {
    wide.additionalProperties = within(schema.additionalProperties);
  }
  if (Array.isArray(schema.anyOf)) {
    wide.anyOf = schema.anyOf.map(part => within(part));
  }
  if (schema.enum || 'const' in schema) {
    return wide;
  }
  switch (schema.type) {
    case 'string':
      return {
        ...wide,
        type: ['string', 'number', 'boolean'],
        ...(schema.pattern !== undefined && {
          pattern: `^\\s*(?:${schema.pattern})\\s*$`.replace(
            /\(\?:\^(.*)\$\)/,
            '(?:$1)',
          ),
        }),
      };
    case 'boolean':
      return {
        ...wide,
        type: ['boolean', 'string'],
        pattern: YES_OR_NO.source,
      };
    case 'integer':
    case 'number':
      return { ...wide, type: [schema.type, 'string'], pattern: NUMBER.source };
    case 'array': {
      const { description, ...list } = wide;
      const plain = within(schema.items);
      const item = plain.properties ? items.refer(name, plain) : plain;
      return { description, anyOf: [{ ...list, items: item }, item] };
    }
    default:
      return wide;
  }
}
