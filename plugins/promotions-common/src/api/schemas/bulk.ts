import { z } from 'zod';
import { artifactSchema, decisionSchema, rejectionFields } from '../../model';
import { Fields, Schema, text, timestamp } from '../../model/fields';
import { anyOf } from './fleetFilter';
import { pageFields } from './page';
import { pipelineNameSchema } from './pipeline';
import { id, line, name } from './text';

const search = line(1000).describe(
  'A version, commit, image, digest or change request, or its address.',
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
      '`arrives`: its promotion runs. `reported`: the last report of a target names it, though it is not current. `waits`: its promotion is pending, or a gate is asked about it.',
    ),
  since: timestamp.optional().describe('Of `ran`: when it left.'),
};

/** Where freight is, was, or is about to be. @public */
export type VersionPlace = Fields<typeof versionPlaceFields>;

const named = { id: text, version: text };

/** @public */
export const versionHitFields = {
  pipeline: pipelineNameSchema,
  freight: z
    .array(
      z.object({
        ...named,
        artifacts: z.array(artifactSchema).describe('Those that were found.'),
        places: z.array(z.object(versionPlaceFields)),
        rejections: z.array(z.object(rejectionFields)),
      }),
    )
    .describe(
      'Newest first: the newest ten, and all that has a place other than `ran`.',
    ),
  total: z.number().describe('How much freight of the pipeline was found.'),
};

/** What a search has found in one pipeline. @public */
export type VersionHit = Fields<typeof versionHitFields>;

/** @public */
export const versionHitSchema: Schema<VersionHit> = z.object(versionHitFields);

/** @public */
export const bulkQueryFields = {
  action: z.enum(['promote', 'approve', 'reject', 'rollBack']),
  pipeline: anyOf(id)
    .unwrap()
    .describe('Up to 100 ids, with commas between them.'),
  environment: name
    .optional()
    .describe('Only its stages. Required without `search`.'),
  search: search
    .optional()
    .describe('For `reject` and `rollBack`: what is to be taken out.'),
};

/** @public */
export type BulkQuery = Fields<typeof bulkQueryFields>;

/** @public */
export const bulkRowFields = {
  pipeline: pipelineNameSchema,
  stage: text.optional().describe('The whole pipeline if absent.'),
  offer: z
    .enum(['go', 'request', 'refused', 'nothing'])
    .describe(
      '`go`: it can be done now. `request`: the promotion can be requested, and waits. `nothing`: there is nothing to do.',
    ),
  message: text.optional().describe('Why, for a person.'),
  freight: z
    .object(named)
    .optional()
    .describe('What to promote, approve or reject, or to go back to.'),
  replaces: z
    .object(named)
    .optional()
    .describe('What the stage runs of the same origin.'),
  seen: z.array(text).optional().describe('Ids of all that the stage runs.'),
  gates: z
    .array(text)
    .optional()
    .describe('The approval gates at which to approve or reject.'),
  with: z
    .array(text)
    .optional()
    .describe(
      'Where a step asks: ids of the other members that it asks about.',
    ),
  decision: decisionSchema.optional(),
};

/** What an action would do in one stage. @public */
export type BulkRow = Fields<typeof bulkRowFields>;

/** @public */
export const bulkPlanSchema: Schema<{ items: BulkRow[] }> = z.object({
  items: z.array(z.object(bulkRowFields)),
});
