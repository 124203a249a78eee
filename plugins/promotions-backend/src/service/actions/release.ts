import { PromotionDetails } from '@promotions/backstage-plugin-promotions-common';
import {
  isReleaseInProgress,
  isRollbackPromotion,
  setNameIn,
  stepName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ActionsZod } from './schemas';

export function releaseSchema(z: ActionsZod) {
  const message = z.string().optional();
  return z.object({
    promotion: z.string(),
    stage: z.string(),
    version: z.string(),
    rollback: z.boolean().describe('Whether the promotion is a rollback'),
    done: z.boolean().describe('False while the release is in progress'),
    state: z
      .string()
      .describe(
        'When done: Succeeded, Failed, Aborted, Superseded or RolledBack',
      ),
    message: message.describe('What it is waiting for, or why it failed'),
    steps: z.array(z.object({ name: z.string(), state: z.string(), message })),
    tasks: z
      .array(
        z.object({
          id: z.string().describe('Pass it to get-log'),
          name: z.string(),
          phase: z.string(),
          state: z.string(),
          message,
        }),
      )
      .describe('Verification and promotion tasks'),
    permissions: z
      .object({ abort: z.boolean(), approve: z.boolean().optional() })
      .describe('What you may do with this promotion'),
  });
}

/** Summarizes a promotion with its deployment, verification and tasks. */
export function describeRelease(details: PromotionDetails) {
  const { state, message } = details.outcome ?? { state: 'Waiting' as const };
  return {
    promotion: details.id,
    stage: details.stage,
    version: setNameIn({ freight: details.freightDetails }, details.freight),
    rollback: isRollbackPromotion(details),
    done: !isReleaseInProgress(state),
    state,
    message,
    steps: details.steps.map(step => ({ ...step, name: stepName(step) })),
    tasks: details.tasks,
    permissions: details.permissions,
  };
}
