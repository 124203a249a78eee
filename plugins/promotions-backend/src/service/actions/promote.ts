import { operations } from '@promotions/backstage-plugin-promotions-common/engine';
import * as calls from '../router/calls';
import { parseAs } from '../../lib/http/parse';
import { ActionsRegistryService } from '../../alpha';
import type { ActionContext } from './registerActions';
import { decisionSchema, freightName, pipelineId, stageName } from './schemas';

const { params, headers } = operations.createPromotion;

export function registerPromote(
  registry: ActionsRegistryService,
  context: ActionContext,
): void {
  registry.register({
    name: 'promote',
    title: 'Promote freight to a stage',
    description:
      'Promotes freight to a stage, replacing the current freight. Fails with the decision if the freight is not eligible, so call explain-decision first. With dryRun, nothing is created. With request, a promotion that only needs approvals or time is created and waits until it can start.',
    // Changes what is deployed. Repeating it after the promotion ends creates
    // another one.
    attributes: { readOnly: false, destructive: true, idempotent: false },
    schema: {
      input: z =>
        z.object({
          pipeline: pipelineId(z),
          stage: stageName(z),
          freight: freightName(z),
          with: z
            .array(freightName(z))
            .optional()
            .describe(
              'Freight from other origins to promote with it, all or nothing',
            ),
          reason: z
            .string()
            .optional()
            .describe('Reason to show in the timeline'),
          rollback: z
            .boolean()
            .optional()
            .describe(
              'True to roll back. False refuses to replace a newer version',
            ),
          dryRun: z.boolean().optional(),
          request: z.boolean().optional(),
          idempotencyKey: z
            .string()
            .optional()
            .describe(
              'Repeating a key returns the promotion that was created with it',
            ),
        }),
      output: z =>
        z.object({
          outcome: z.enum(['created', 'existing', 'dryRun']),
          promotion: z
            .object({
              id: z.string(),
              stage: z.string(),
              freight: z.array(z.string()),
              phase: z.string(),
              message: z.string().optional(),
              requestedBy: z.string(),
              createdAt: z.string(),
            })
            .optional(),
          decision: decisionSchema(z),
        }),
    },
    action: async ({ input, credentials }) => {
      const { pipeline, idempotencyKey, ...fields } = input;
      const { id } = parseAs(params, { id: pipeline });
      const request = parseAs(operations.createPromotion.body!, fields);
      const key = parseAs(headers, { 'idempotency-key': idempotencyKey });
      const caller = context.callerOf(credentials);
      return {
        output: await context.audited(
          'create-promotion',
          caller,
          { id, ...request },
          () =>
            calls.createPromotion(
              context,
              caller,
              id,
              request,
              key['idempotency-key'],
            ),
        ),
      };
    },
  });
}
