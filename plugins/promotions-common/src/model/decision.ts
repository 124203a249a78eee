import { z } from 'zod';
import {
  approvalFields,
  approvalSchema,
  overrideFields,
  overrideSchema,
  planChangeSchema,
} from './clearance';
import { Fields, jsonObject, Schema, text, timestamp } from './fields';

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

/** Those of gates are their kinds. @public */
export const requirementKindSchema = z.enum([
  'origin',
  'rejected',
  'upstream',
  'soak',
  'freeze',
  'condition',
  'expression',
  'approval',
  'window',
  'wait',
  'lock',
  'dependency',
  'check',
  'noUpstreamFailure',
  'verifiedIn',
]);

/** @public */
export type RequirementKind = z.infer<typeof requirementKindSchema>;

const planChanges = z.array(planChangeSchema);

/** @public */
export const approvalProgressFields = {
  count: z.number().describe('How many people are needed.'),
  missing: z.number().describe('How many are still missing.'),
  from: z
    .array(text)
    .describe('As in the gate; empty: whoever has the permission.'),
  approvals: z.array(approvalSchema).describe('Approvals that count.'),
  rejections: z
    .array(approvalSchema)
    .describe('Latest decisions of people that count and are rejections.'),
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
    .describe('Approvals that do not count, with a sentence that says why.'),
  unknown: z
    .array(text)
    .describe('Groups and users of `from` that the catalog does not know.'),
};

/**
 * How far an `approval` gate is.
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
    '`origin rejected upstream soak`, the name of the gate, or for what an administrator adds `<policy>/<gate>` and `freeze/<name>`. Unique in its decision; overrides refer to it.',
  ),
  kind: requirementKindSchema,
  status: requirementStatusSchema,
  message: text.describe('One sentence that says why, for a person.'),
  since: timestamp
    .optional()
    .describe('Since when the status holds, where it is known.'),
  until: timestamp
    .optional()
    .describe('When the status changes by the passing of time alone.'),
  who: z
    .array(text)
    .optional()
    .describe('Entity refs, stages or systems that can meet it.'),
  policy: text
    .optional()
    .describe('Name of the policy that makes it mandatory.'),
  override: overrideSchema
    .optional()
    .describe('What passes it over; present where it is Overridden.'),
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
    .describe('What there is to know of an approval.'),
  details: jsonObject.optional(),
  url: text.optional(),
};

/**
 * One thing that must hold before freight may enter a stage.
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
  at: timestamp.describe('The instant that it was taken for.'),
  plan: text
    .optional()
    .describe(
      'Digest of the plan, to send with an approval or override. Present where a decision is about one freight and has approvals, or a gate or freeze that is not met.',
    ),
  verdict: verdictSchema,
  requirements: z
    .array(requirement)
    .describe('All of them, in the order in which they were asked.'),
  warnings: z
    .array(
      z.object({
        kind: z.enum(['rolledBack']),
        stage: text.optional().describe('Absent if you may not see it.'),
        message: text,
      }),
    )
    .optional()
    .describe(
      'Reasons for caution that do not change the verdict. Policies do not promote freight that has any.',
    ),
  nextChangeAt: timestamp
    .nullable()
    .describe(
      'Earliest time at which a requirement changes without anybody doing something.',
    ),
  eligibleAt: timestamp
    .nullable()
    .describe('Earliest instant at which time alone makes it Eligible.'),
};

/** The answer for one freight of a set. @public */
export type MemberDecision = Fields<typeof memberDecisionFields>;

const memberDecision: Schema<MemberDecision> = z.object(memberDecisionFields);

/** @public */
export const decisionFields = {
  ...memberDecisionFields,
  with: z
    .array(memberDecision)
    .optional()
    .describe(
      'Of a set of freight: the decisions for its other members. None of them is further from entering than this one, so `verdict` holds for the set.',
    ),
};

/**
 * The answer for one freight and one stage at one instant.
 *
 * @public
 */
export type Decision = Fields<typeof decisionFields>;

/** @public */
export const decisionSchema: Schema<Decision> = z.object(decisionFields);
