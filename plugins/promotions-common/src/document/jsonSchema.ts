import { z } from 'zod';
import { NUMBER_STRING, BOOLEAN_STRING } from './meaning/coerce';
import { pipelineDocumentSchema } from './schema/pipeline';

type JsonSchema = Record<string, unknown>;

/**
 * Deduplicates list item schemas into `$defs`, since an item can also replace
 * its list.
 */
class ItemDefinitions {
  readonly definitions: Record<string, JsonSchema> = {};

  refer(name: string, schema: JsonSchema): JsonSchema {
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
  const items = new ItemDefinitions();
  return {
    ...widened(schema, 'document', items),
    $defs: { ...schema.$defs, ...items.definitions },
    title: 'Promotions for Backstage pipeline',
  };
}

/**
 * Extends a schema with the alternative forms that `coerceToSchema` accepts.
 */
function widened(
  schema: JsonSchema,
  name: string,
  items: ItemDefinitions,
): JsonSchema {
  const widenChild = (part: unknown, key = name) =>
    widened(part as JsonSchema, key, items);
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
    wide.anyOf = schema.anyOf.map(part => widenChild(part));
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
      const plain = widenChild(schema.items);
      const item = plain.properties ? items.refer(name, plain) : plain;
      return { description, anyOf: [{ ...list, items: item }, item] };
    }
    default:
      return wide;
  }
}
