import { z } from 'zod';
import { DocumentRegistry, SourceKind } from '../registry';
import { pipelineDocumentSchema } from '../schema/pipeline';
import { ItemDefinitions, JsonSchema, widened } from '../widen';
import { templateSchema } from '../templates/PipelineTemplate';

type Kinds = Array<[name: string, Pick<SourceKind, 'description' | 'schema'>]>;

const { spec } = pipelineDocumentSchema.shape;

const stage = spec.shape.stages.element;

const templateDocumentSchema = templateSchema.extend({
  spec: spec.extend({
    parameters: templateSchema.shape.spec.shape.parameters,
    stages: z.array(
      stage.extend({
        targets: z
          .array(z.union([z.string(), stage.shape.targets.unwrap().element]))
          .describe(
            'The destinations that the stage deploys to, or their names.',
          )
          .optional(),
        if: z
          .union([z.string(), z.boolean()])
          .describe('CEL expression. The stage is omitted if it is false.')
          .optional(),
      }),
    ),
  }),
});

class SchemaBuilder {
  readonly items = new ItemDefinitions();
  readonly #steps: JsonSchema;
  readonly #conditionSources: JsonSchema;

  constructor(private readonly registry: DocumentRegistry) {
    const steps: Kinds = [...registry.steps].map(([name, step]) => [
      name,
      { description: step.description, schema: step.schema.config },
    ]);
    this.#steps = this.#uses('step', steps, {
      type: 'string',
      pattern: '^task:|\\$\\{\\{',
    });
    this.#conditionSources = this.#uses(
      'conditionSource',
      [...registry.conditionSources],
      {
        type: 'string',
        pattern: '\\$\\{\\{',
      },
    );
  }

  pipeline(): JsonSchema {
    return this.#document(pipelineDocumentSchema, this.items, false);
  }

  template(): JsonSchema {
    const items = this.items.prefixed('template');
    return this.#document(templateDocumentSchema, items, true);
  }

  /** @param expressions - whether `${{ }}` is allowed outside of `with` too */
  #document(
    schema: z.ZodType,
    items: ItemDefinitions,
    expressions: boolean,
  ): JsonSchema {
    return widened(this.#convert(schema, items), 'document', {
      items,
      expressions,
      extend: (object, key) => {
        if (key === 'subscriptions' && object.maxProperties === 1) {
          return this.#subscription(expressions);
        }
        const isSource = key === 'conditions' || key === 'check';
        return Object.hasOwn(object.properties ?? {}, 'uses')
          ? {
              allOf: [
                ...((object.allOf as JsonSchema[] | undefined) ?? []),
                isSource ? this.#conditionSources : this.#steps,
              ],
            }
          : undefined;
      },
    });
  }

  /** Selects the schema of `with` by the value of `uses`. */
  #uses(prefix: string, unsorted: Kinds, otherNames: JsonSchema): JsonSchema {
    const kinds = sorted(unsorted);
    const names = kinds.map(([name, { description }]) => ({
      const: name,
      description,
    }));
    const configurations = kinds.map(([name, kind]) => {
      const config = this.#configuration(`${prefix}-${name}`, kind, true);
      return {
        if: { required: ['uses'], properties: { uses: { const: name } } },
        then: {
          required: config.required ? ['with'] : undefined,
          properties: { with: config },
        },
      };
    });
    return this.items.refer(`${prefix}Kinds`, {
      type: 'object',
      properties: { uses: { anyOf: [...names, otherNames] } },
      allOf: configurations.length > 0 ? configurations : undefined,
    });
  }

  #subscription(expressions: boolean): JsonSchema {
    const sources = sorted([...this.registry.freightSources]);
    return {
      properties: Object.fromEntries(
        sources.map(([name, kind]) => [
          name,
          this.#configuration(`freightSource-${name}`, kind, expressions),
        ]),
      ),
      additionalProperties: false,
    };
  }

  #configuration(
    name: string,
    { schema, description }: Kinds[number][1],
    expressions: boolean,
  ): JsonSchema {
    const items = this.items.prefixed(name);
    try {
      return {
        description,
        ...widened(this.#convert(schema, items), 'item', {
          items,
          expressions,
        }),
      };
    } catch {
      // A module's schema that cannot be converted must not break the others.
      return { description };
    }
  }

  /** Converts a schema, and moves its definitions to the shared `$defs`. */
  #convert(schema: z.ZodType, items: ItemDefinitions): JsonSchema {
    const converted = z.toJSONSchema(schema, {
      io: 'input',
      unrepresentable: 'any',
      // Strict validators reject formats that they do not know.
      override: ({ jsonSchema }) => delete jsonSchema.format,
    });
    const text = JSON.stringify(converted);
    const {
      $schema: _dialect,
      $defs = {},
      ...root
    } = JSON.parse(text, (key, value) =>
      key === '$ref' && typeof value === 'string'
        ? value.replace(/^#(\/\$defs\/)?/, () => `#/$defs/${items.prefix}`)
        : value,
    );
    const definitions: Record<string, JsonSchema> = {
      ...$defs,
      ...(text.includes('"$ref":"#"') && { '': root }),
    };
    for (const [key, definition] of Object.entries(definitions)) {
      // Do not widen recursive definitions. Widening accepts a single item in place of a
      // list, so a list that contains itself would refer to itself endlessly.
      const isRecursive = JSON.stringify(definition).includes('"$ref"');
      items.definitions[`${items.prefix}${key}`] = isRecursive
        ? definition
        : widened(definition, 'item', { items, expressions: true });
    }
    return root;
  }
}

/**
 * Returns the JSON Schema (draft 2020-12) of pipeline documents, including the
 * configuration of every step and source in the registry. The schema of
 * templates is at `#/$defs/template`.
 */
export function editorSchema(
  registry: DocumentRegistry,
): Record<string, unknown> {
  const builder = new SchemaBuilder(registry);
  const pipeline = builder.pipeline();
  const template = builder.template();
  const schema = {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    ...pipeline,
    title: 'Promotions for Backstage pipeline',
    $defs: { ...builder.items.definitions, template },
  };
  // Drops undefined keywords.
  return JSON.parse(JSON.stringify(schema));
}

function sorted(kinds: Kinds): Kinds {
  return [...kinds].sort(([a], [b]) => (a < b ? -1 : 1));
}
