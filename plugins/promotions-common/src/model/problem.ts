import { z } from 'zod';
import { text, timestamp } from './fields';

const problem = z.object({
  kind: z.enum(['unhealthy', 'stalled']),
  since: timestamp.describe(
    'When the grace period or the progress deadline ended.',
  ),
  message: text.describe('The failing check, or what it waits for.'),
  brief: text.optional().describe('For a stall, `message` in one sentence.'),
  advice: text.optional().describe('What to check.'),
  check: z
    .enum([
      'checkRequirement',
      'checkTargets',
      'checkRollout',
      'checkWorker',
      'checkStep',
    ])
    .optional()
    .describe('The kind of that action.'),
});

const mergeBlocker = z.object({
  gate: text.describe('Id of the requirement.'),
  message: text,
});

type Problem = z.infer<typeof problem>;

/** Returns the stall of a release, which may be unhealthy as well. */
export function stallOf(found: (Problem & { stall?: Problem }) | undefined) {
  return found?.kind === 'stalled' ? found : found?.stall;
}

/** A freeze or a closed window that keeps a pull request from being merged. */
export type MergeBlocker = z.infer<typeof mergeBlocker>;

/** The fields of a promotion or stage run that follow its progress. */
export const progressFields = {
  progress: z
    .object({
      at: timestamp,
      milestone: text.describe('Such as `verification, 2 deployed`.'),
      mergeBlockers: z
        .array(mergeBlocker)
        .optional()
        .describe(
          'The freezes and closed windows that keep its pull request from being merged.',
        ),
    })
    .optional()
    .describe(
      'The last milestone after the start, apart from steps and tasks. Only set while it is in progress.',
    ),
  problem: problem
    .extend({
      stall: problem
        .optional()
        .describe('Present if it is stalled as well as unhealthy.'),
    })
    .optional()
    .describe(
      'Set while it is in progress and needs a person. It can still succeed.',
    ),
};
