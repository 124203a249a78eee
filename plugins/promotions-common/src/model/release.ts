import { z } from 'zod';
import { Fields, Schema, text } from './fields';

/** @public */
export const releaseStateSchema = z.enum([
  'Waiting',
  'Promoting',
  'Deploying',
  'Verifying',
  'Finishing',
  'Succeeded',
  'Failed',
  'Aborted',
  'Superseded',
  'RolledBack',
]);

/** @public */
export type ReleaseState = z.infer<typeof releaseStateSchema>;

/** @public */
export const releaseOutcomeFields = {
  state: releaseStateSchema.describe(
    '`Finishing`: its promotion tasks are running. `Superseded`: other freight arrived before it finished. `RolledBack`: the stage was rolled back from it.',
  ),
  message: text
    .optional()
    .describe('What it is waiting for, or why it failed.'),
  runId: text.optional().describe('Id of the stage run that followed, if any.'),
  problem: z
    .enum(['unhealthy', 'stalled'])
    .optional()
    .describe('Set while the release is in progress and needs a person.'),
};

/**
 * The progress of a whole release: the promotion, and the deployment,
 * verification and promotion tasks that follow it.
 *
 * @public
 */
export type ReleaseOutcome = Fields<typeof releaseOutcomeFields>;

export const releaseOutcomeSchema: Schema<ReleaseOutcome> =
  z.object(releaseOutcomeFields);
