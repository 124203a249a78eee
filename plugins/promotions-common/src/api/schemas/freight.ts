import { z } from 'zod';
import { FULL_COMMIT_HASH } from '../../lib/commitHash';
import { Fields, Schema } from '../../model/fields';
import { artifactOrderSchema } from '../../model/freight';
import { labels, metadata } from './metadata';
import {
  apiLimits,
  freightRef,
  instant,
  line,
  link,
  name,
  prose,
  requiredReason,
} from './text';

const artifactName = z
  .string()
  .max(apiLimits.name)
  .regex(/^[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?$/, {
    message:
      'must consist of letters, digits and . _ -, and start and end with a letter or digit',
  });

const commonFields = {
  name: artifactName.optional(),
  createdAt: instant.optional(),
  order: artifactOrderSchema.optional(),
};

const imageInput = z.strictObject({
  ...commonFields,
  kind: z.literal('image'),
  repository: line(512),
  tag: line(128).optional(),
  version: line(128).optional(),
  digest: z
    .string()
    .max(256)
    .regex(/^[a-z0-9]+:[0-9a-f]{32,}$/, {
      message: 'must be a digest such as sha256:…',
    })
    .optional(),
});

const chartInput = z.strictObject({
  ...commonFields,
  kind: z.literal('chart'),
  repository: line(512),
  version: line(128),
});

const commitInput = z.strictObject({
  ...commonFields,
  kind: z.literal('commit'),
  repository: line(512),
  commit: z.string().regex(FULL_COMMIT_HASH, {
    message: 'must be a full, lowercase commit hash',
  }),
  branch: line(255).optional(),
  tag: line(255).optional(),
  subject: line(255).optional(),
  changeRequest: z
    .string()
    .regex(/^\d{1,15}$/, { message: 'must be digits, such as "12"' })
    .optional(),
  author: line(255).optional(),
  writtenBy: line(64).optional(),
});

const genericInput = z.strictObject({
  ...commonFields,
  kind: z.literal('generic'),
  version: line(255),
  url: link.optional(),
});

/** @public */
export const artifactInputSchema = z.discriminatedUnion('kind', [
  imageInput,
  chartInput,
  commitInput,
  genericInput,
]);

/**
 * An artifact in a request. `name` defaults to one derived from the repository
 * or the pipeline.
 *
 * @public
 */
export type ArtifactInput = z.infer<typeof artifactInputSchema>;

const artifact: Schema<ArtifactInput> = artifactInputSchema.refine(
  input =>
    input.kind !== 'image' ||
    input.tag !== undefined ||
    input.digest !== undefined,
  { message: 'needs a tag or a digest' },
);

const allowMissing = z
  .literal(true)
  .optional()
  .describe(
    'Lets every stage take the freight without waiting for its `missing` artifacts.',
  );

/** @public */
export const createFreightFields = {
  origin: name.optional(),
  alias: name.optional(),
  artifacts: z.array(artifact).min(1).max(apiLimits.artifacts),
  metadata: metadata.optional(),
  labels: labels.optional(),
  allowMissing,
};

/** @public */
export type CreateFreightRequest = Fields<typeof createFreightFields>;

export const createFreightSchema: Schema<CreateFreightRequest> =
  z.strictObject(createFreightFields);

/** @public */
export const updateFreightFields = {
  alias: name.optional(),
  metadata: metadata.optional(),
  labels: labels.optional(),
  allowMissing,
};

/** @public */
export type UpdateFreightRequest = Fields<typeof updateFreightFields>;

export const updateFreightSchema: Schema<UpdateFreightRequest> = z
  .strictObject(updateFreightFields)
  .refine(value => Object.values(value).some(field => field !== undefined), {
    message: 'must include an alias, metadata, labels or allowMissing',
  });

/** @public */
export const clearFreightFields = {
  stage: name,
  freight: freightRef,
  reason: prose(apiLimits.reason).optional(),
};

/** @public */
export type ClearFreightRequest = Fields<typeof clearFreightFields>;

export const clearFreightSchema: Schema<ClearFreightRequest> =
  z.strictObject(clearFreightFields);

/** @public */
export const rejectFreightFields = {
  stage: name.optional().describe('Defaults to the whole pipeline.'),
  freight: freightRef,
  reason: requiredReason,
};

/** @public */
export type RejectFreightRequest = Fields<typeof rejectFreightFields>;

export const rejectFreightSchema: Schema<RejectFreightRequest> =
  z.strictObject(rejectFreightFields);
