import { apiLimits } from '@promotions/backstage-plugin-promotions-common';
import {
  APPROVAL_STEP,
  StepApprovalSpec,
  evaluateStepApproval,
  normalizeApprover,
  stepApprovalId,
  stepApprovals,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  createStepRunner,
  durationField,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { changePipeline, readSnapshot } from '../../../engine/changePipeline';
import { POLL_INTERVAL_MS, StepServices } from '../services';

const MAX_APPROVERS = 100;

const approver = z.string().transform((text, context) => {
  try {
    return normalizeApprover(text);
  } catch (error) {
    context.addIssue({
      code: 'custom',
      message: error instanceof Error ? error.message : String(error),
    });
    return z.NEVER;
  }
});

const config = z.strictObject({
  count: z
    .int()
    .min(1)
    .max(MAX_APPROVERS)
    .default(1)
    .describe('Number of distinct approvers required'),
  from: z
    .array(approver)
    .min(1)
    .max(MAX_APPROVERS)
    .default([])
    .describe(
      'Allowed approvers: users, groups (including subgroups) and `owner`. Defaults to any user who may promote',
    ),
  preventSelfApproval: z
    .boolean()
    .default(true)
    .describe(
      'Whether to prevent the requester from approving, or the creator of the version if no user requested it',
    ),
  expiresAfter: durationField('How long an approval is valid.', {
    shortest: 1_000,
  }).optional(),
  message: z
    .string()
    .min(1)
    .max(apiLimits.reason)
    .optional()
    .describe('Message shown to the approvers'),
});

const output = z.looseObject({
  asked: z.looseObject({}),
  approvedBy: z.array(z.string()).optional().describe('Users who approved'),
});

/**
 * `wait-for-approval`: requests approval during a promotion or task, with the
 * rules of approval gates. The request is stored in the step's output. The
 * pipeline is then re-evaluated, which adds the request to inboxes and sends
 * notifications.
 */
export function waitForApprovalRunner({
  access,
}: Pick<StepServices, 'access'>) {
  return createStepRunner({
    uses: APPROVAL_STEP,
    description: 'Waits for the required number of approvals',
    passive: true,
    secretFields: [],
    schema: { config, output },
    async run(context) {
      const { pipeline, promotion, task, alias } = context;
      const gate = stepApprovalId(alias, task);
      if (gate.length > apiLimits.reference) {
        const message = `The step ID is too long for an approval (${gate.length} characters, maximum ${apiLimits.reference}). Nest fewer bundles, or use shorter IDs.`;
        return { status: 'Errored', message, terminal: true };
      }
      const approvalSpec = approvalRequest(context.config, promotion);
      const find = (snapshot: Parameters<typeof stepApprovals>[0]) =>
        stepApprovals(snapshot).find(
          ({ work, step }) =>
            work.id === (task ?? promotion)?.id && step === alias,
        );
      const snapshot = await readSnapshot(access, pipeline.id, {
        partial: true,
      });
      const stored = find(snapshot);
      if (!stored) {
        return {
          status: 'Running',
          message: 'Waiting for approval.',
          output: { asked: approvalSpec },
          waitingFor: 'person',
          retryAfterMs: 0,
        };
      }
      const requirement = evaluateStepApproval(snapshot, stored, context.now());
      const { approvals = [], rejections = [] } = requirement.approval ?? {};
      if (rejections.length > 0) {
        const { message } = requirement;
        return { status: 'Failed', message, terminal: true };
      }
      if (requirement.status === 'Met') {
        return {
          status: 'Succeeded',
          message: requirement.message,
          output: {
            asked: approvalSpec,
            approvedBy: approvals.map(({ by }) => by),
          },
        };
      }
      const isWaitRecorded = snapshot.waits.some(
        wait =>
          wait.kind === 'approval' &&
          wait.gate === gate &&
          wait.stage === stored.stage &&
          wait.freight === stored.freight,
      );
      if (requirement.status === 'Waiting' && !isWaitRecorded) {
        await changePipeline(access, pipeline.id, () => ({
          result: undefined,
        }));
      }
      return {
        status: 'Running',
        message: requirement.message,
        output: { asked: approvalSpec },
        waitingFor: 'person',
        retryAfterMs: POLL_INTERVAL_MS,
      };
    },
  });
}

function approvalRequest(
  { message, ...gate }: z.output<typeof config>,
  promotion: { requestedBy: string } | undefined,
) {
  const approvalSpec: StepApprovalSpec = {
    gate,
    ...(message !== undefined && { message }),
    ...(promotion && { requestedBy: promotion.requestedBy }),
  };
  return { ...approvalSpec };
}
