import { z } from 'zod';
import { Fields, Schema, text } from './fields';

/** @public */
export const stepCommitFields = {
  commit: text,
  repository: text.optional(),
  branch: text.optional(),
  url: text.optional().describe('Web URL of the commit.'),
};

/**
 * A commit reported by a step.
 *
 * @public
 */
export type StepCommit = Fields<typeof stepCommitFields>;

/** @public */
export const stepChangeRequestFields = { number: text, url: text };

/** A pull or merge request that a step opened or waited for. @public */
export type StepChangeRequest = Fields<typeof stepChangeRequestFields>;

/**
 * The commits and change requests created by the steps of a promotion.
 *
 * @public
 */
export interface MadeBySteps {
  commits: StepCommit[];
  changeRequests: StepChangeRequest[];
}

export const madeByStepsSchema: Schema<MadeBySteps> = z.object({
  commits: z.array(z.object(stepCommitFields)),
  changeRequests: z.array(z.object(stepChangeRequestFields)),
});
