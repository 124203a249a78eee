import { z } from 'zod';
import {
  artifactSchema,
  decisionSchema,
  freightFields,
  rejectionFields,
} from '../../model';
import { Fields, flag, Schema, text, timestamp } from '../../model/fields';
import { anyOf } from './fleetFilter';
import { pageFields } from './page';
import { pipelineNameSchema } from './pipeline';
import { line, name, pipelineRef } from './text';

const search = line(1000).describe(
  'A version, commit, image, digest or change request, or its URL.',
);

/** @public */
export const versionQueryFields = { search, ...pageFields };

/** @public */
export type VersionQuery = Fields<typeof versionQueryFields>;

/** @public */
export const versionPlaceFields = {
  stage: text,
  environment: text,
  state: z
    .enum(['runs', 'arrives', 'reported', 'waits', 'ran'])
    .describe(
      '`arrives`: it is being promoted or deployed. `reported`: a target last reported it, but is not known to run it. `waits`: its promotion is pending, or it is waiting at a gate.',
    ),
  since: timestamp
    .optional()
    .describe('For `ran`, the time it left the stage.'),
  rolledBackByHand: flag.optional().describe('Only for `ran`.'),
};

/**
 * A stage that freight is in, was in, or is about to enter.
 *
 * @public
 */
export type VersionPlace = Fields<typeof versionPlaceFields>;

const freightSummaryFields = { id: text, version: text };

/** @public */
export const versionHitFields = {
  pipeline: pipelineNameSchema,
  freight: z
    .array(
      z.object({
        ...freightSummaryFields,
        artifacts: z
          .array(artifactSchema)
          .describe('The artifacts that match the search.'),
        places: z.array(z.object(versionPlaceFields)),
        rejections: z.array(z.object(rejectionFields)),
        withdrawn: freightFields.withdrawn,
      }),
    )
    .describe(
      'Newest first. Includes the ten newest matches, and all matches with a state other than `ran`.',
    ),
  total: z
    .number()
    .describe('Total number of matching freight in the pipeline.'),
};

/**
 * Version search results for one pipeline.
 *
 * @public
 */
export type VersionHit = Fields<typeof versionHitFields>;

export const versionHitSchema: Schema<VersionHit> = z.object(versionHitFields);

/** @public */
export const bulkQueryFields = {
  action: z.enum(['promote', 'approve', 'reject', 'rollBack']),
  pipeline: anyOf(pipelineRef)
    .unwrap()
    .describe('Up to 100 comma-separated ids or entity references.'),
  environment: name
    .optional()
    .describe(
      'Limits the plan to the stages of this environment. Required without `search`.',
    ),
  search: search
    .optional()
    .describe('For `reject` and `rollBack`, the version to remove.'),
};

/** @public */
export type BulkQuery = Fields<typeof bulkQueryFields>;

/** @public */
export const bulkRowFields = {
  pipeline: pipelineNameSchema,
  stage: text
    .optional()
    .describe('Absent if the row applies to the whole pipeline.'),
  offer: z
    .enum(['go', 'request', 'refused', 'nothing'])
    .describe(
      '`go`: it can be done now. `request`: the promotion can be requested, and waits. `nothing`: there is nothing to do.',
    ),
  message: text.optional().describe('Human-readable reason.'),
  openRequirements: z
    .array(text)
    .optional()
    .describe(
      'Ids of the requirements in `decision` that `message` summarizes. Absent if the row has another reason, such as a missing permission.',
    ),
  freight: z
    .object(freightSummaryFields)
    .optional()
    .describe('The freight to promote, approve, reject or roll back to.'),
  replaces: z
    .object(freightSummaryFields)
    .optional()
    .describe("The stage's current freight from the same origin."),
  actual: text.optional().describe('What the stage runs, if not `replaces`.'),
  seen: z
    .array(text)
    .optional()
    .describe('Ids of all current freight in the stage.'),
  gates: z
    .array(text)
    .optional()
    .describe('The approval gates at which to approve or reject.'),
  with: z
    .array(text)
    .optional()
    .describe(
      'For an approval step, the ids of the other members that the approval covers.',
    ),
  decision: decisionSchema.optional(),
};

/**
 * The planned effect of a bulk action on one stage.
 *
 * @public
 */
export type BulkRow = Fields<typeof bulkRowFields>;

export const bulkPlanSchema: Schema<{ items: BulkRow[] }> = z.object({
  items: z.array(z.object(bulkRowFields)),
});
