import { z } from 'zod';
import { normalizeApprover } from '../../document/approvers';
import { checkedField } from '../../document/schema/checkedField';
import { durationField } from '../../document/schema/fields';

/** More people than these are a group. */
const MAX_APPROVERS = 100;

const approverField = checkedField(normalizeApprover)(
  'A user or group of the catalog, such as `group:default/release`, or `owner` for the owner of the entity.',
);

export const approvalGateSchema = z
  .strictObject({
    count: z
      .int()
      .min(1, {
        error: issue =>
          `An approval by ${issue.input} people requires nothing. Use at least 1, or remove the gate.`,
      })
      .max(MAX_APPROVERS)
      .describe('Number of different people who have to approve. Default: 1.')
      .optional(),
    from: z
      .array(approverField)
      .min(1, {
        error:
          'The list is empty. Name users, groups or `owner`, or leave `from` out: then anyone may approve who has the permission.',
      })
      .max(MAX_APPROVERS)
      .describe(
        'Who may approve: users, groups with all their subgroups, and `owner`. Default: anyone with the permission.',
      )
      .optional(),
    preventSelfApproval: z
      .boolean()
      .describe(
        'Whether the person who requested the promotion cannot approve it. Default: true.',
      )
      .optional(),
    expiresAfter: durationField(
      'How long an approval is valid. Default: no limit.',
      1000,
    ).optional(),
  })
  .describe('Requires approvals. A single rejection keeps the freight out.');
