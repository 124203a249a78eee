import { z } from 'zod';
import { flag, text, timestamp } from './fields';

export const healthFailureSchema = z.object({
  type: text.describe(
    'Type of the condition, `Deployed` for the report of a target, or `Applied` if git could not be applied.',
  ),
  target: text.optional(),
  resource: text.optional().describe('Such as `CronJob report`.'),
  message: text.optional(),
  since: timestamp,
  awaySince: timestamp.optional().describe('Set while it does not show.'),
  endedAt: timestamp
    .optional()
    .describe('Set once it has been away for the grace period.'),
});

/** One thing that fails in a stage. */
export type HealthFailure = z.infer<typeof healthFailureSchema>;

/** Schema of the output `rollout` of a step that waits for a deployment tool. */
export const rolloutState = z
  .enum(['pending', 'blocked', 'running', 'failed', 'undone'])
  .describe(
    '`pending`: the tool has not applied the change, or has paused it. `blocked`: something other than the version must be fixed first. `undone`: it failed, and the tool restored what ran before.',
  );

export const landingSchema = z.object({
  state: z
    .enum(['possible', 'partial', 'landed'])
    .describe(
      '`possible`: no change is known to be published. `partial`: a pull request is still to be merged.',
    ),
  at: timestamp.describe('Time of the first push, merge or other change.'),
  uncertain: flag
    .optional()
    .describe('Set while no step has reported that it changed a target.'),
  rollout: z
    .object({ state: rolloutState, message: text.optional() })
    .optional()
    .describe(
      'Set if the wait for a deployment tool is blocked, or has ended before the rollout succeeded.',
    ),
  failing: z
    .array(healthFailureSchema)
    .describe('What was already failing at that time.'),
  furtherSince: timestamp
    .optional()
    .describe('Set while something else fails beside it.'),
  sharesUnready: flag
    .optional()
    .describe(
      'Set if a target was not healthy that also has other workloads, and whose pods were unknown.',
    ),
  replacesUnready: flag
    .optional()
    .describe(
      'Set if the release that it replaced was failing during its deployment, and nothing pointed elsewhere.',
    ),
  interrupts: flag
    .optional()
    .describe(
      'Set if a policy replaced a release whose verification had not ended.',
    ),
});

/** When and how far a promotion has changed its stage. */
export type Landing = z.infer<typeof landingSchema>;
