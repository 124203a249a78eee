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
import { healthFailureSchema } from './landing';
import { rollbackMarkSchema } from './rollback';

/** Freight and its artifacts. See `freightId` for how freight is identified. */

const artifactName = text.describe(
  'Key within the freight, as in `freight.images.<name>`.',
);

const builtAt = timestamp.optional().describe('Build time.');

/** @public */
export const artifactOrderFields = {
  by: z
    .enum(['version', 'number', 'text', 'history', 'time'])
    .describe(
      'How `value` compares: as a version, a whole number, ASCII text, or a position in the history of a branch. With `time`, the build time decides instead.',
    ),
  value: text.max(256).optional().describe('Required unless `by` is `time`.'),
  scope: text
    .max(256)
    .optional()
    .describe('Values are compared only within one scope.'),
};

/**
 * The position of an artifact among the others from its source. It does not
 * affect the ID of freight.
 *
 * @public
 */
export type ArtifactOrder = Fields<typeof artifactOrderFields>;

export const artifactOrderSchema: Schema<ArtifactOrder> = z
  .object(artifactOrderFields)
  .refine(
    ({ by, value }) =>
      by === 'time' ||
      (by === 'version' || by === 'text' ? /./ : /^\d+$/).test(value ?? ''),
    {
      path: ['value'],
      message:
        'Required. For `number` and `history`, it must consist of digits.',
    },
  );

const order = artifactOrderSchema
  .optional()
  .describe('Orders the artifact instead of its tag or version.');

/** @public */
export const imageArtifactFields = {
  kind: z.literal('image'),
  name: artifactName,
  repository: text,
  tag: text.optional(),
  digest: text.optional().describe('`sha256:…`'),
  version: text.optional().describe('The version declared in the image.'),
  createdAt: builtAt,
  order,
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
  order,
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
      'Number of the change request that introduced it, if the subject does not contain it.',
    ),
  author: text.optional(),
  writtenBy: text
    .optional()
    .describe('Id of the promotion or task that wrote the commit, if one did.'),
  createdAt: timestamp.optional().describe('Commit time.'),
  order,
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
  order,
};

/** @public */
export type GenericArtifact = Fields<typeof genericArtifactFields>;

/** @public */
export type Artifact =
  ImageArtifact | ChartArtifact | CommitArtifact | GenericArtifact;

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
  via: text
    .optional()
    .describe(
      'The origin that produced it, if that is an alternative to `origin` or its former name.',
    ),
  alias: text.describe('Human-readable name, unique within the pipeline.'),
  artifacts: z.array(artifactSchema),
  qualifier: text
    .optional()
    .describe(
      'The artifacts that distinguish it from other freight with the same version, such as `web 7.1.0`.',
    ),
  metadata: jsonObject,
  labels: texts,
  createdAt: timestamp.describe('Creation time, in UTC.'),
  madeAt: timestamp
    .optional()
    .describe(
      'Time used to order the freight instead of its build time. Set if the order of its origin requires another position.',
    ),
  createdBy: text.describe(
    'Entity ref of a user, `origin:<name>`, `sender:<name>`, or `promotions` for a baseline until its origin lists it.',
  ),
  colorIndex: z
    .number()
    .optional()
    .describe('Index of the color that identifies the freight on pages.'),
  withdrawn: z
    .object({
      at: timestamp,
      reason: text,
      missing: z
        .boolean()
        .optional()
        .describe('Set if a reference no longer resolves.'),
      retractedBy: text
        .optional()
        .describe('Set if this caller retracted it. It then sorts last.'),
    })
    .optional()
    .describe(
      'Present while the source of one of its artifacts no longer offers it, or it is retracted. Withdrawn freight is not suggested, and policies do not promote it.',
    ),
  missing: z
    .object({
      since: timestamp,
      artifacts: z.array(z.object({ kind: text, name: text })),
      allowedBy: text
        .optional()
        .describe('Set if this caller allowed promotions all the same.'),
    })
    .optional()
    .describe(
      'Present while a registry or repository reports that these artifacts do not exist. Promotions wait for them.',
    ),
};

/**
 * An immutable set of artifact versions from one origin. Only the alias,
 * metadata, labels, `qualifier`, `withdrawn` and `missing` can change after
 * creation. A registry can add the digest and the source commit of an image.
 *
 * @public
 */
export type Freight = Fields<typeof freightFields>;

export const freightSchema: Schema<Freight> = z.object(freightFields);

/** @public */
export const rejectionFields = {
  stage: text
    .optional()
    .describe('The stage. Absent if the rejection is for the whole pipeline.'),
  environments: z
    .array(text)
    .optional()
    .describe(
      'The environments of the rejected stages at the time. The rejection also applies to every other stage in them.',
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

const evidenceGapSchema = z.enum(['idle', 'unwatched', 'oldPods']);

export type EvidenceGap = z.infer<typeof evidenceGapSchema>;

/** @public */
export const freightStatusFields = {
  currentlyIn: z
    .record(z.string(), z.object({ since: timestamp }))
    .describe(
      'When the freight entered each stage that it is currently in, by stage name.',
    ),
  verifiedIn: z
    .record(
      z.string(),
      z.object({
        verifiedAt: timestamp,
        longestSoakMs: z.number(),
        leftAt: timestamp.optional(),
        leftWith: z
          .array(healthFailureSchema)
          .optional()
          .describe(
            'The failures that it has not been seen to recover from, also after it was replaced. Absent if that is not known.',
          ),
        environment: text
          .optional()
          .describe('The environment of the stage at its latest verification.'),
        deployed: flag
          .optional()
          .describe(
            'Whether the deployment to that environment was confirmed.',
          ),
        external: flag
          .optional()
          .describe('Set if only another tool has deployed it to the stage.'),
        unproven: flag
          .optional()
          .describe(
            'Set while nothing shows that the version has run in the stage.',
          ),
        evidenceGap: evidenceGapSchema
          .optional()
          .describe(
            'Why it is unproven. `idle`: the stage has no ready pod. `unwatched`: nothing reports on its workloads. `oldPods`: a workload keeps another version. Default: `idle`.',
          ),
      }),
    )
    .describe(
      'By stage name: when the freight was first verified, its longest completed stay, and when it last left.',
    ),
  clearedFor: z
    .record(z.string(), z.object(clearingFields))
    .describe(
      'Stages that the freight is cleared for, skipping the upstream and soak requirements.',
    ),
  rejections: z.array(z.object(rejectionFields)),
  rolledBackFrom: z
    .record(z.string(), rollbackMarkSchema)
    .optional()
    .describe(
      'Stages that were rolled back from this freight. An entry ends when the freight is promoted to that stage and verified again.',
    ),
  baselineOf: z
    .record(
      z.string(),
      z.object({
        replacedAt: timestamp,
        destination: text,
        adopted: flag.optional(),
      }),
    )
    .optional()
    .describe(
      'Stages that had this freight before their first promotion, or that `adopted` it after a restore and have not verified it since. `destination` has hashes of their environment, branches and files at the time.',
    ),
  approvals: z
    .array(approvalSchema)
    .optional()
    .describe(
      "Each approver's latest decision at each gate. Included on boards and in freight lists.",
    ),
  liftedRejections: z
    .array(z.object({ stage: text.optional(), by: text, at: timestamp }))
    .optional()
    .describe(
      'Withdrawn rejections: the latest for each stage and for the whole pipeline.',
    ),
};

/**
 * The status of one freight in the stages of its pipeline. Decisions read
 * approvals from the snapshot instead.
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

export const freightWithStatusSchema: Schema<FreightWithStatus> = z.object(
  freightWithStatusFields,
);
