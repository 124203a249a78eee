import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { defineAction } from './defineAction';
import { nextCursor, pageInput } from './schemas';

export const listPipelinesAction = defineAction({
  name: 'list-pipelines',
  title: 'List promotion pipelines',
  description:
    'Lists the promotion pipelines that you can access, with their catalog entity and document state. The other actions accept the entity directly.',
  attributes: { readOnly: true, destructive: false, idempotent: true },
  schema: {
    input: z =>
      z.object({
        entityRef: z
          .string()
          .optional()
          .describe('Filter by entity, such as component:default/shop'),
        state: z.enum(['Active', 'Broken', 'Archived']).optional(),
        ...pageInput(z),
      }),
    output: z =>
      z.object({
        items: z.array(
          z.object({
            id: z.string(),
            entityRef: z.string(),
            name: z.string(),
            title: z.string().optional(),
            description: z.string().optional(),
            state: z.enum(['Active', 'Broken', 'Archived']),
          }),
        ),
        nextCursor: nextCursor(z),
      }),
  },
  run: async (query, api) => {
    const { body } = await api.call(operations.listPipelines, { query });
    return body;
  },
});
