import { z } from 'zod';
import { Fields, flag, Schema, text } from '../../model/fields';
import { nextCursor } from './page';

const adoption = z.object({
  stage: text,
  origin: text,
  from: text.optional().describe('The version that the database has.'),
  versions: z
    .array(text)
    .describe('The versions that followed it. The last is deployed.'),
  commit: text
    .optional()
    .describe('The commit of the last one. Absent if the targets report it.'),
  rolledBack: z
    .array(text)
    .describe('The versions that the stage left for an older one.'),
  paused: flag.describe('Whether automation stays paused in the stage.'),
});

/** @public */
export const catchUpPlanFields = {
  pipelineId: text,
  name: text,
  entityRef: text,
  adoptions: z.array(adoption),
  created: z.array(text).describe('The versions that only git names.'),
  unsettled: z
    .array(z.object({ stage: text, message: text }))
    .describe('What a person must decide or check.'),
  digest: text.describe('Identifies the changes.'),
};

/**
 * What catching up after a restore changes in one pipeline.
 *
 * @public
 */
export type CatchUpPlan = Fields<typeof catchUpPlanFields>;

export const catchUpPlanSchema: Schema<CatchUpPlan> =
  z.object(catchUpPlanFields);

/** @public */
export const catchUpPageFields = {
  items: z
    .array(catchUpPlanSchema)
    .describe('Omits pipelines that are up to date, so it can be empty.'),
  pullRequests: z
    .array(z.object({ url: text, title: text }))
    .describe(
      'Open pull requests of promotions that the database lacks or has ended. Pages that share a repository repeat them.',
    ),
  nextCursor,
};

/** @public */
export type CatchUpPage = Fields<typeof catchUpPageFields>;

export const catchUpPageSchema: Schema<CatchUpPage> =
  z.object(catchUpPageFields);
