import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { defineAction } from './defineAction';

export const validateAction = defineAction({
  name: 'validate',
  title: 'Validate a pipeline document',
  description:
    'Returns the errors and warnings of a promotions.yaml file or template, with the installed steps and the grants of an entity. Nothing is stored. Call it before you commit a change to the file.',
  attributes: { readOnly: true, destructive: false, idempotent: true },
  schema: {
    input: z =>
      z.object({
        entityRef: z
          .string()
          .describe('The entity, such as component:default/shop'),
        document: z.string().describe('The YAML text'),
      }),
    output: z => {
      const problems = z.array(
        z.object({
          line: z.number(),
          column: z.number(),
          path: z.string(),
          message: z.string(),
        }),
      );
      return z.object({
        errors: problems.describe('Empty if the document is valid'),
        warnings: problems.describe('Likely mistakes that are accepted'),
      });
    },
  },
  run: async (input, api) => {
    const { body } = await api.call(operations.validateDocument, {
      body: input,
    });
    return body;
  },
});
