import { z } from 'zod';
import {
  approvalFields,
  approvalSchema,
  overrideFields,
  overrideSchema,
  planChangeSchema,
} from './clearance';
import { Fields, jsonObject, Schema, text, timestamp } from './fields';
import { requirementKindSchema } from './gates';

/** @public */
export const requirementStatusSchema = z.enum([
  'Met',
  'Waiting',
  'Unmet',
  'Overridden',
  'NotEvaluated',
]);

/** @public */
export type RequirementStatus = z.infer<typeof requirementStatusSchema>;

const planChanges = z.array(planChangeSchema);

/** @public */
export const approvalProgressFields = {
  count: z.number().describe('Number of required approvals.'),
  missing: z.number().describe('Number of approvals still missing.'),
  from: z
    .array(text)
    .describe(
      "The gate's approvers. If empty, any user who may promote can approve.",
    ),
  approvals: z.array(approvalSchema).describe('Approvals that count.'),
  rejections: z
    .array(approvalSchema)
    .describe(
      "Rejections that count, which are each approver's latest decision.",
    ),
  ignored: z
    .array(
      z.object({
        ...approvalFields,
        why: text,
        changes: planChanges
          .optional()
          .describe('For a stale approval: how the plan has changed since.'),
      }),
    )
    .describe('Approvals that do not count, each with the reason.'),
  unknown: z
    .array(text)
    .describe('Groups and users in `from` that are not in the catalog.'),
  creator: text
    .optional()
    .describe(
      'An approver whose approval counts only if another user requests the promotion, because they created the version.',
    ),
  unattainable: z
    .boolean()
    .optional()
    .describe(
      'Set if fewer than `count` users can give an approval that counts.',
    ),
};

/**
 * The progress of an `approval` gate.
 *
 * @public
 */
export type ApprovalProgress = Fields<typeof approvalProgressFields>;

const approvalProgress: Schema<ApprovalProgress> = z.object(
  approvalProgressFields,
);

/** @public */
export const requirementFields = {
  id: text.describe(
    '`origin`, `rejected`, `upstream`, `soak`, the name of a gate, `<policy>/<gate>` or `freeze/<name>`. Unique within a decision; overrides refer to it.',
  ),
  kind: requirementKindSchema,
  status: requirementStatusSchema,
  message: text.describe('Human-readable reason for the status.'),
  since: timestamp
    .optional()
    .describe('When the requirement entered this status, if known.'),
  until: timestamp
    .optional()
    .describe('When the status will change through time alone.'),
  who: z
    .array(text)
    .optional()
    .describe('Entity refs, stages or systems that can meet it.'),
  policy: text
    .optional()
    .describe('Name of the policy that makes it mandatory.'),
  override: overrideSchema
    .optional()
    .describe(
      'The override that applies. Present if the status is Overridden.',
    ),
  staleOverrides: z
    .array(z.object({ ...overrideFields, changes: planChanges }))
    .optional()
    .describe('Overrides that no longer apply because the plan has changed.'),
  runningPlanChanges: planChanges
    .optional()
    .describe(
      'For a step that waits for approval: how the running plan (`after`) differs from the current document and inputs (`before`).',
    ),
  approval: approvalProgress
    .optional()
    .describe('Progress of an approval gate.'),
  details: jsonObject.optional(),
  url: text.optional(),
};

/**
 * A requirement that must be met before freight can enter a stage.
 *
 * @public
 */
export type Requirement = Fields<typeof requirementFields>;

const requirement: Schema<Requirement> = z.object(requirementFields);

/** @public */
export const verdictSchema = z.enum(['Eligible', 'Waiting', 'Blocked']);

/** @public */
export type Verdict = z.infer<typeof verdictSchema>;

/** @public */
export const memberDecisionFields = {
  stage: text,
  freight: text,
  at: timestamp.describe('The time at which the decision was evaluated.'),
  plan: text
    .optional()
    .describe(
      'Digest of the plan, to send with an approval or override. For a set, the digests of the other members follow, separated by commas. Present if the decision is for one freight or set, and has approvals, a gate or freeze that is not met, or a stage with several origins.',
    ),
  verdict: verdictSchema,
  requirements: z
    .array(requirement)
    .describe('All requirements, in evaluation order.'),
  warnings: z
    .array(
      z.object({
        kind: z.enum(['rolledBack', 'withdrawn', 'failedUpstream']),
        stage: text
          .optional()
          .describe(
            'The stage that rolled it back or failed it, if you can read it.',
          ),
        ineffective: z.boolean().optional().describe('Set if only attempted.'),
        missing: z
          .boolean()
          .optional()
          .describe('Set if a withdrawn reference no longer resolves.'),
        retracted: z
          .boolean()
          .optional()
          .describe('Set if it is withdrawn because a user retracted it.'),
        artifacts: z
          .array(text)
          .optional()
          .describe(
            'Set if another version was rolled back: the names of its artifacts that this one would bring back.',
          ),
        by: text.optional().describe('The user who requested the rollback.'),
        reason: text.optional().describe('The reason for the rollback.'),
        message: text,
      }),
    )
    .optional()
    .describe(
      'Reasons for caution that do not change the verdict. Policies do not promote freight that has any.',
    ),
  notes: z
    .array(
      z.object({
        kind: z.enum([
          'imageStaysBehind',
          'missingArtifact',
          'predatesRollback',
          'unhealthyUpstream',
          'unproven',
          'splitImages',
          'artifactStays',
        ]),
        stage: text.optional().describe('The other stage that it is about.'),
        message: text,
      }),
    )
    .optional()
    .describe(
      'Facts to consider before promoting. Unlike `warnings`, they stop no script. A policy waits only for `unproven`, `unhealthyUpstream` and `splitImages`.',
    ),
  overwrites: text
    .optional()
    .describe(
      'Describes the change made outside Promotions that a promotion would overwrite. It does not change the verdict.',
    ),
  setupWarning: text
    .optional()
    .describe(
      'Why a step may fail, such as an Application that does not exist yet. It does not change the verdict.',
    ),
  nextChangeAt: timestamp
    .nullable()
    .describe(
      'Earliest time at which a requirement changes through time alone.',
    ),
  eligibleAt: timestamp
    .nullable()
    .describe(
      'Earliest time at which the freight becomes Eligible through time alone.',
    ),
};

/**
 * The decision for one freight of a set.
 *
 * @public
 */
export type MemberDecision = Fields<typeof memberDecisionFields>;

const memberDecision: Schema<MemberDecision> = z.object(memberDecisionFields);

/** @public */
export const decisionFields = {
  ...memberDecisionFields,
  with: z
    .array(memberDecision)
    .optional()
    .describe(
      'For a set of freight, the decisions for its other members. This decision is the most restrictive, so `verdict` applies to the whole set.',
    ),
};

/**
 * Whether one freight can enter one stage at a given time, and why.
 *
 * @public
 */
export type Decision = Fields<typeof decisionFields>;

export const decisionSchema: Schema<Decision> = z.object(decisionFields);

/** @public */
export const candidateReasonSchema = z.enum([
  'policy',
  'current',
  'failed',
  'hold',
  'inFlight',
  'none',
]);

/** @public */
export type CandidateReason = z.infer<typeof candidateReasonSchema>;

/** Whether the requirement was evaluated and is not met. */
export function isOpen({ status }: Pick<Requirement, 'status'>): boolean {
  return status === 'Waiting' || status === 'Unmet';
}
