import { ActionsRegistryService } from '../../alpha';

/** The actions registry's zod, which differs from this package's version. */
export type ActionsZod = Parameters<
  Parameters<ActionsRegistryService['register']>[0]['schema']['input']
>[0];

export const pipelineName = (z: ActionsZod) =>
  z
    .string()
    .describe(
      'The entity, such as checkout or component:default/checkout, or a pipeline ID. Append #name if the entity has several pipelines',
    );

export const promotionId = (z: ActionsZod) =>
  z.string().describe('Promotion ID from promote, rollback or get-status');

export const stageName = (z: ActionsZod) =>
  z.string().describe('Stage name, such as prod');

export const freightName = (z: ActionsZod) =>
  z.string().describe('Version, such as 1.2.0, or its alias or ID');

export const pageInput = (z: ActionsZod) => ({
  limit: z.number().int().min(1).max(100).optional(),
  cursor: z
    .string()
    .optional()
    .describe('nextCursor from the previous response'),
});

export const nextCursor = (z: ActionsZod) =>
  z.string().optional().describe('Present if there are more items');

export function permissionsSchema(z: ActionsZod) {
  return z
    .object({
      promote: z.boolean().describe('Also covers rollback and verify'),
      approve: z.boolean().describe("Subject to each requirement's approvers"),
      abort: z.boolean(),
    })
    .describe('What you may do in the stage');
}

export function findingsSchema(z: ActionsZod) {
  return z
    .array(
      z.object({
        kind: z.string(),
        tone: z.string().describe('danger and warning are problems'),
        summary: z.string(),
        since: z.string().optional(),
        lastChange: z
          .string()
          .optional()
          .describe('For a failure, the last change or its age'),
        needs: z.string().describe('Who must act, or nobody'),
        actions: z
          .array(z.object({ kind: z.string(), text: z.string() }))
          .describe('Best first'),
      }),
    )
    .optional()
    .describe('Everything that is true of the stage, most urgent first');
}

export function investigationSchema(z: ActionsZod) {
  const text = z.string().optional();
  return z
    .object({
      changes: z
        .array(
          z.object({
            kind: z
              .string()
              .describe(
                'Such as failure, release, rollback, commit, cluster, or promotion for that of another pipeline or stage',
              ),
            at: text,
            event: z.string().describe('What happened at that time'),
            title: z.string(),
            detail: text,
            by: text,
            target: text,
            url: text,
            commit: text,
            promotionId: text,
            entityRef: text.describe('The entity of another pipeline'),
          }),
        )
        .describe(
          'The failures and the changes around them, newest first. A change is not necessarily the cause',
        ),
      gaps: z.array(z.string()).describe('Why the list may be incomplete'),
      answers: z
        .array(
          z.object({
            question: z.string(),
            status: z.enum(['Met', 'Unmet', 'Waiting']),
            message: z.string(),
          }),
        )
        .describe('A rollback is justified only if all are met'),
    })
    .optional()
    .describe('What changed. Present while the stage fails');
}

export function explanationSchema(z: ActionsZod) {
  return z.object({
    version: z.string().optional(),
    status: z
      .string()
      .describe(
        'Released, InProgress, Unhealthy, Drifted, Failed, Ready, Waiting, Blocked or NoVersion',
      ),
    summary: z.string().describe('The status and its root cause'),
    action: z.string().optional().describe('What to do first'),
    causes: z
      .array(
        z.object({
          kind: z.string(),
          stage: z.string().describe('The stage where the version is stuck'),
          via: z.array(z.string()).describe('The stages in between'),
          requirement: z.string().optional(),
          summary: z.string(),
          action: z.string(),
        }),
      )
      .describe(
        'Every reason why nothing moves: failures, requirements, pauses, sync windows and failing origins',
      ),
  });
}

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
    .describe('The override or manual clearance');
}

function planChangesSchema(z: ActionsZod) {
  return z
    .array(
      z.object({
        path: z.string(),
        label: z.string().optional(),
        before: z.string().optional(),
        after: z.string().optional(),
      }),
    )
    .describe('Changes to the plan');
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
      count: z.number().describe('Number of required approvals'),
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
      unattainable: z.boolean().optional(),
    })
    .describe('Progress of an approval requirement');
}

/** Schema of a decision, as returned by `BoardView.describe`. */
export function decisionSchema(z: ActionsZod) {
  const optionalText = () => z.string().optional();
  return z.object({
    stage: z.string(),
    version: z.string(),
    explanation: explanationSchema(z)
      .optional()
      .describe('Why the version is or is not released in the stage'),
    findings: findingsSchema(z),
    investigation: investigationSchema(z),
    permissions: permissionsSchema(z).optional(),
    freight: z.string().describe('Version ID'),
    at: z.string().describe('Time of the decision'),
    plan: optionalText().describe('Digest to pass to approve'),
    verdict: z
      .enum(['Eligible', 'Waiting', 'Blocked'])
      .describe(
        'Covers only entering the stage, not its health: read explanation. Eligible: the version can be promoted now. Waiting: it only needs time, an external system or an approval. Blocked: action is required',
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
        who: z
          .array(z.string())
          .optional()
          .describe('Who or what can satisfy the requirement'),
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
      .describe('Warnings to show to the user before promoting'),
    notes: z
      .array(z.object({ kind: z.string(), message: z.string() }))
      .optional()
      .describe('Facts to show to the user before promoting'),
    overwrites: optionalText().describe(
      'A change made outside Promotions that the promotion overwrites. Show it to the user before promoting',
    ),
    setupWarning: optionalText().describe(
      'Why a step may fail. Show it to the user before promoting',
    ),
    nextChangeAt: z
      .string()
      .nullable()
      .describe('When the next requirement changes automatically'),
    eligibleAt: z
      .string()
      .nullable()
      .describe('When the version becomes Eligible, if it only needs time'),
  });
}
