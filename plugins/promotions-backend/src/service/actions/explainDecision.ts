import { operations } from '@promotions/backstage-plugin-promotions-common/engine';
import { getDecisions } from '../router/calls';
import { parseAs } from '../../lib/http/parse';
import { ActionsRegistryService } from '../../alpha';
import type { ActionContext } from './registerActions';
import { decisionSchema, freightName, pipelineId, stageName } from './schemas';

export function registerExplainDecision(
  registry: ActionsRegistryService,
  context: ActionContext,
): void {
  registry.register({
    name: 'explain-decision',
    title: 'Explain whether freight may be promoted',
    description:
      'Explains whether you can promote freight into a stage now, with every requirement, the reason why it is met or not, who or what can meet it, and when that changes by itself. Give a stage, freight or both: with only one, the answer covers all freight of the stage, or all stages for the freight. Changes nothing and calls no external system.',
    attributes: { readOnly: true, destructive: false, idempotent: true },
    schema: {
      input: z =>
        z.object({
          pipeline: pipelineId(z),
          stage: stageName(z).optional(),
          freight: freightName(z).optional(),
        }),
      output: z =>
        z.object({ at: z.string(), items: z.array(decisionSchema(z)) }),
    },
    action: async ({ input, credentials }) => {
      const { pipeline, ...query } = input;
      const { id } = parseAs(operations.getDecisions.params, { id: pipeline });
      return {
        output: await getDecisions(
          context,
          context.callerOf(credentials),
          id,
          parseAs(operations.getDecisions.query, query),
        ),
      };
    },
  });
}
