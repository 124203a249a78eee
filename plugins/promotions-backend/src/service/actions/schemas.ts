import { ActionsRegistryService } from '../../alpha';

/** The zod of the actions registry, which is not that of this package. */
export type ActionsZod = Parameters<
  Parameters<ActionsRegistryService['register']>[0]['schema']['input']
>[0];

/** Names a pipeline. */
export const pipelineId = (z: ActionsZod) =>
  z.string().describe('Id of the pipeline, from list-pipelines');

/** Names a stage. */
export const stageName = (z: ActionsZod) =>
  z.string().describe('Name of the stage, such as prod');

/** Names freight. */
export const freightName = (z: ActionsZod) =>
  z.string().describe('Id or alias of the freight');

function overrideSchema(z: ActionsZod) {
  return z
    .object({
      id: z.string(),
      stage: z.string(),
      freight: z.string(),
      gate: z.string(),
      fingerprint: z.string(),
      by: z.string(),
      reason: z.string(),
      at: z.string(),
      expiresAt: z.string(),
      plan: z.string().optional(),
    })
    .describe('The override or clearing');
}

function planChangesSchema(z: ActionsZod) {
  return z
    .array(
      z.object({
        path: z.string(),
        before: z.string().optional(),
        after: z.string().optional(),
      }),
    )
    .describe('How the plan has changed');
}

function approvalProgressSchema(z: ActionsZod) {
  const approval = z.object({
    stage: z.string(),
    freight: z.string(),
    gate: z.string(),
    by: z.string(),
    decision: z.enum(['approve', 'reject']),
    at: z.string(),
    comment: z.string().optional(),
    plan: z.string().optional(),
    environment: z.string().optional(),
    stale: z.boolean().optional(),
  });
  return z
    .object({
      count: z.number().describe('Number of approvals that are needed'),
      missing: z.number(),
      from: z.array(z.string()),
      approvals: z.array(approval),
      rejections: z.array(approval),
      ignored: z.array(
        approval.extend({
          why: z.string(),
          changes: planChangesSchema(z).optional(),
        }),
      ),
      unknown: z.array(z.string()),
    })
    .describe('Progress of an approval gate');
}

/** A decision, as the API gives it. */
export function decisionSchema(z: ActionsZod) {
  const optionalText = () => z.string().optional();
  return z.object({
    stage: z.string(),
    freight: z.string().describe('Id of the freight'),
    at: z.string().describe('Time of the decision'),
    plan: optionalText().describe('Digest to pass to approve'),
    verdict: z
      .enum(['Eligible', 'Waiting', 'Blocked'])
      .describe(
        'Eligible: the freight may enter now. Waiting: only time, an external system or an approval is missing. Blocked: something has to change first',
      ),
    requirements: z.array(
      z.object({
        id: z.string(),
        kind: z.string(),
        status: z.enum([
          'Met',
          'Waiting',
          'Unmet',
          'Overridden',
          'NotEvaluated',
        ]),
        message: z.string().describe('The reason, in one sentence'),
        since: optionalText(),
        until: optionalText(),
        who: z.array(z.string()).optional().describe('Who or what can meet it'),
        policy: optionalText(),
        override: overrideSchema(z).optional(),
        staleOverrides: z
          .array(overrideSchema(z).extend({ changes: planChangesSchema(z) }))
          .optional(),
        runningPlanChanges: planChangesSchema(z).optional(),
        approval: approvalProgressSchema(z).optional(),
        details: z.record(z.unknown()).optional(),
        url: optionalText(),
      }),
    ),
    warnings: z
      .array(
        z.object({
          kind: z.string(),
          stage: optionalText(),
          message: z.string(),
        }),
      )
      .optional()
      .describe('Reasons for caution. Show them to a person before promoting'),
    nextChangeAt: z
      .string()
      .nullable()
      .describe('When any requirement changes by itself'),
    eligibleAt: z
      .string()
      .nullable()
      .describe('When the freight becomes Eligible if only time is missing'),
  });
}
