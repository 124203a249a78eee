import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { BoardView } from './BoardView';
import { defineAction } from './defineAction';
import {
  decisionSchema,
  freightName,
  nextCursor,
  pageInput,
  pipelineName,
  stageName,
} from './schemas';

export const explainDecisionAction = defineAction({
  name: 'explain-decision',
  title: 'Explain why a version is not in a stage',
  description:
    'Explains why a version is or is not in a stage: explanation has the root cause, followed upstream, and what to do. Also returns each requirement with its status, the reason, who or what can satisfy it, and when its status changes automatically. Specify `stage`, `freight` or both: with only one, the result covers all versions for the stage, or all stages for the version. A stage can have thousands of versions, so set `limit` to get the newest. Read-only, and calls no external system.',
  attributes: { readOnly: true, destructive: false, idempotent: true },
  schema: {
    input: z =>
      z.object({
        pipeline: pipelineName(z),
        stage: stageName(z).optional(),
        freight: freightName(z).optional(),
        ...pageInput(z),
      }),
    output: z =>
      z.object({
        at: z.string(),
        items: z.array(decisionSchema(z)),
        nextCursor: nextCursor(z),
      }),
  },
  run: async ({ pipeline: id, ...query }, api) => {
    const { body } = await api.call(operations.getDecisions, {
      params: { id },
      query,
    });
    const { items, ...page } = body;
    const view = await BoardView.load(api, id, items);
    return { ...page, items: items.map(it => view.describe(it)) };
  },
});
