import { z } from 'zod';
import { normalizeApprover } from '../../approvers';
import { checkedField } from '../../schema/checkedField';
import { durationField } from '../../schema/fields';

/** Larger lists should use a group. */
const MAX_APPROVERS = 100;

const approverField = checkedField(normalizeApprover)(
  "A catalog user or group, such as `group:default/release`, or `owner` for the entity's owner.",
);

export const approvalGateSchema = z
  .strictObject({
    count: z
      .int()
      .min(1, {
        error: issue =>
          `A count of ${issue.input} requires no approval. Use at least 1, or remove the requirement.`,
      })
      .max(MAX_APPROVERS)
      .describe('Number of distinct users who must approve. Default: 1.')
      .optional(),
    from: z
      .array(approverField)
      .min(1, {
        error:
          'The list is empty. Add users, groups or `owner`, or omit `from` to allow any user who may promote.',
      })
      .max(MAX_APPROVERS)
      .describe(
        'Who may approve: users, groups with all their subgroups, and `owner`. Default: any user who may promote.',
      )
      .optional(),
    preventSelfApproval: z
      .boolean()
      .describe(
        'Prevents the requester from approving, or the creator of the version if no user requests it. Default: true.',
      )
      .optional(),
    expiresAfter: durationField(
      'How long an approval is valid. Default: no limit.',
      1000,
    ).optional(),
  })
  .describe('Requires approvals. A single rejection blocks the version.');
