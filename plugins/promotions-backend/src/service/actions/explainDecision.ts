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
      'Explains whether you can promote freight to a stage now. Returns each requirement with its status, the reason, who or what can satisfy it, and when its status changes automatically. Specify a stage, freight or both: with only one, the result covers all freight for the stage, or all stages for the freight. Read-only, and calls no external system.',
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
