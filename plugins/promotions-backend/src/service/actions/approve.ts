import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { BoardView } from './BoardView';
import { defineAction } from './defineAction';
import {
  decisionSchema,
  freightName,
  pipelineName,
  stageName,
} from './schemas';

export const approveAction = defineAction({
  name: 'approve',
  title: 'Approve or reject a version',
  description:
    'Approves or rejects a version for a stage on your behalf. You must be an approver for the requirement. A waiting promotion can start immediately after an approval. Only your latest decision counts.',
  // Destructive, because an approval can start a promotion. Repeating it
  // changes nothing.
  attributes: { readOnly: false, destructive: true, idempotent: true },
  schema: {
    input: z =>
      z.object({
        pipeline: pipelineName(z),
        stage: stageName(z),
        freight: freightName(z),
        gate: z.string().describe('Requirement ID from explain-decision'),
        decision: z.enum(['approve', 'reject']),
        comment: z.string().optional(),
        plan: z
          .string()
          .optional()
          .describe(
            'Plan digest from explain-decision. The action fails if the plan has changed',
          ),
      }),
    output: z => z.object({ decision: decisionSchema(z) }),
  },
  run: async ({ pipeline: id, ...body }, api) => {
    const { body: decision } = await api.call(operations.approve, {
      params: { id },
      body,
    });
    const view = await BoardView.load(api, id, [decision]);
    return { decision: view.describe(decision) };
  },
});
