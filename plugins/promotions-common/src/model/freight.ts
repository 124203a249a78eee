import { z } from 'zod';
import { approvalSchema } from './clearance';
import {
  Fields,
  flag,
  jsonObject,
  Schema,
  text,
  texts,
  timestamp,
} from './fields';
import { rollbackMarkSchema } from './rollback';

/**
 * What is promoted. See `freightId` for how a freight gets its identity.
 */

const artifactName = text.describe(
  'Key within the freight, as in `freight.images.<name>`.',
);

const builtAt = timestamp.optional().describe('When it was built.');

/** @public */
export const imageArtifactFields = {
  kind: z.literal('image'),
  name: artifactName,
  repository: text,
  tag: text.optional(),
  digest: text.optional().describe('`sha256:…`'),
  version: text.optional().describe('What the image says of itself.'),
  createdAt: builtAt,
};

/** @public */
export type ImageArtifact = Fields<typeof imageArtifactFields>;

/** @public */
export const chartArtifactFields = {
  kind: z.literal('chart'),
  name: artifactName,
  repository: text,
  version: text,
  createdAt: builtAt,
};

/** @public */
export type ChartArtifact = Fields<typeof chartArtifactFields>;

/** @public */
export const commitArtifactFields = {
  kind: z.literal('commit'),
  name: artifactName,
  repository: text,
  commit: text.describe('Full hash of the commit.'),
  branch: text.optional(),
  tag: text.optional(),
  subject: text.optional(),
  changeRequest: text
    .optional()
    .describe(
      'Number of the change request that brought it, if its subject does not say.',
    ),
  author: text.optional(),
  createdAt: timestamp.optional().describe('When it was committed.'),
};

/** @public */
export type CommitArtifact = Fields<typeof commitArtifactFields>;

/** @public */
export const genericArtifactFields = {
  kind: z.literal('generic'),
  name: artifactName,
  version: text,
  url: text.optional(),
  createdAt: builtAt,
};

/** @public */
export type GenericArtifact = Fields<typeof genericArtifactFields>;

/** @public */
export type Artifact =
  | ImageArtifact
  | ChartArtifact
  | CommitArtifact
  | GenericArtifact;

/** @public */
export const artifactSchema: Schema<Artifact> = z.discriminatedUnion('kind', [
  z.object(imageArtifactFields),
  z.object(chartArtifactFields),
  z.object(commitArtifactFields),
  z.object(genericArtifactFields),
]);

/** @public */
export const freightFields = {
  id: text.describe('SHA-256 (hex) of origin and artifacts.'),
  origin: text,
  alias: text.describe('For people; unique within the pipeline.'),
  artifacts: z.array(artifactSchema),
  metadata: jsonObject,
  labels: texts,
  createdAt: timestamp.describe('When it came, in UTC.'),
  madeAt: timestamp
    .optional()
    .describe(
      'When it counts as made, where neither its artifacts nor `createdAt` say so: a higher version was there already.',
    ),
  createdBy: text.describe(
    'Entity ref of a person, or `origin:<name>`, `sender:<name>`.',
  ),
};

/**
 * An immutable set of artifact versions from one origin. Only the alias,
 * metadata and labels may change after it was made.
 *
 * @public
 */
export type Freight = Fields<typeof freightFields>;

/** @public */
export const freightSchema: Schema<Freight> = z.object(freightFields);

/** @public */
export const rejectionFields = {
  stage: text
    .optional()
    .describe('The one stage; the whole pipeline if absent.'),
  environments: z
    .array(text)
    .optional()
    .describe(
      'The environments of those stages at the time. It also applies to every other stage in them.',
    ),
  reason: text,
  by: text,
  at: timestamp,
};

/** @public */
export type Rejection = Fields<typeof rejectionFields>;

/** @public */
export const clearingFields = {
  reason: text.optional(),
  by: text,
  at: timestamp,
};

/** @public */
export type Clearing = Fields<typeof clearingFields>;

/** @public */
export const freightStatusFields = {
  currentlyIn: z
    .record(z.string(), z.object({ since: timestamp }))
    .describe('Stage to the instant at which the present stay began.'),
  verifiedIn: z
    .record(
      z.string(),
      z.object({
        verifiedAt: timestamp,
        longestSoakMs: z.number(),
        leftAt: timestamp.optional(),
        environment: text
          .optional()
          .describe('The environment of the stage at its latest verification.'),
        deployed: flag
          .optional()
          .describe('True if it was shown to have reached that environment.'),
      }),
    )
    .describe(
      'Stage to when it was verified first, the longest stay that has ended, and when the latest did.',
    ),
  clearedFor: z
    .record(z.string(), z.object(clearingFields))
    .describe('Stages that somebody let it into past upstream and soak.'),
  rejections: z.array(z.object(rejectionFields)),
  rolledBackFrom: z
    .record(z.string(), rollbackMarkSchema)
    .optional()
    .describe(
      'Stages that were rolled back from this freight. An entry ends when the freight is promoted to that stage and verified again.',
    ),
  approvals: z
    .array(approvalSchema)
    .optional()
    .describe(
      "Each person's latest decision about the gates of its stages, on boards and in lists of freight.",
    ),
  liftedRejections: z
    .array(z.object({ stage: text.optional(), by: text, at: timestamp }))
    .optional()
    .describe(
      'Rejections that were taken back; the latest of a stage, and of all.',
    ),
};

/**
 * What has happened to one freight in the stages of its pipeline. Rules read
 * the approvals of the snapshot.
 *
 * @public
 */
export type FreightStatus = Fields<typeof freightStatusFields>;

const freightStatus: Schema<FreightStatus> = z.object(freightStatusFields);

/** @public */
export const freightWithStatusFields = {
  ...freightFields,
  status: freightStatus,
};

/** @public */
export type FreightWithStatus = Fields<typeof freightWithStatusFields>;

/** @public */
export const freightWithStatusSchema: Schema<FreightWithStatus> = z.object(
  freightWithStatusFields,
);
