import { z } from 'zod';
import { Fields, flag, Schema, text, timestamp } from '../../model/fields';
import { companions, freightRef, name } from './text';

/** @public */
export const changeRequestFields = {
  number: text,
  url: text.optional(),
};

/** A pull or merge request. @public */
export type ChangeRequest = Fields<typeof changeRequestFields>;

const changeRequest: Schema<ChangeRequest> = z.object(changeRequestFields);

/** @public */
export const changedCommitFields = {
  commit: text.describe('Full hash of the commit.'),
  subject: text,
  author: text,
  at: timestamp.describe('Commit time.'),
  url: text.optional(),
  changeRequest: changeRequest
    .optional()
    .describe('The pull or merge request that introduced the commit.'),
  rolledBack: z
    .boolean()
    .optional()
    .describe('Set if a rollback took the commit out of the stage.'),
};

/**
 * A commit that a promotion adds to a stage or reverts.
 *
 * @public
 */
export type ChangedCommit = Fields<typeof changedCommitFields>;

const changedCommit: Schema<ChangedCommit> = z.object(changedCommitFields);

/** @public */
export const artifactChangesFields = {
  artifact: text.describe('Key within the freight.'),
  repository: text.describe(
    "The artifact's repository, or its name if it has none.",
  ),
  url: text.optional(),
  from: text
    .optional()
    .describe(
      'Version in the stage (the full hash for a commit). Absent if there is none.',
    ),
  to: text.describe('Version in the freight (the full hash for a commit).'),
  compareUrl: text.optional(),
  direction: z
    .enum(['forward', 'back', 'diverged', 'unknown'])
    .describe(
      '`back`: the `commits` are reverted. `diverged`: some commits are added and others reverted; see `message`.',
    ),
  commits: z.array(changedCommit).describe('Newest first, at most 250.'),
  more: z.number().describe('Number of omitted commits.'),
  otherCommits: z
    .number()
    .optional()
    .describe(
      'Number of commits that are not listed because they are outside the `paths` of the subscription.',
    ),
  message: text
    .optional()
    .describe('Explains why the commit list is missing or incomplete.'),
};

/**
 * The changes to one artifact.
 *
 * @public
 */
export type ArtifactChanges = Fields<typeof artifactChangesFields>;

const artifactChanges: Schema<ArtifactChanges> = z.object(
  artifactChangesFields,
);

/** @public */
export const freightChangesFields = {
  from: text
    .optional()
    .describe('Id of the freight from the same origin that the stage runs.'),
  fromValue: text.optional().describe('What the stage runs, if not a version.'),
  to: text.describe('Id of the freight.'),
  repositories: z.array(artifactChanges).describe('One for each artifact.'),
  unfinished: z
    .literal(true)
    .optional()
    .describe(
      'Set while a repository is still being fetched, which can take minutes the first time. Repeat the request to get its commits.',
    ),
};

/**
 * The changes that freight would bring to a stage.
 *
 * @public
 */
export type FreightChanges = Fields<typeof freightChangesFields>;

export const freightChangesSchema: Schema<FreightChanges> =
  z.object(freightChangesFields);

/** @public */
export const previewRequestFields = {
  stage: name,
  freight: freightRef,
  with: companions,
  sourceHead: flag.optional().describe('As in a request for a promotion.'),
};

/** @public */
export type PreviewRequest = Fields<typeof previewRequestFields>;

export const previewRequestSchema: Schema<PreviewRequest> =
  z.strictObject(previewRequestFields);

/** @public */
export const fileDiffFields = {
  repository: text,
  path: text,
  diff: text.describe('Unified diff, as produced by Git.'),
  truncated: z.boolean().optional().describe('Whether the diff was truncated.'),
  hidden: z
    .boolean()
    .optional()
    .describe('Whether the diff is omitted because it may contain a secret.'),
};

/**
 * The changes that a promotion makes to one file.
 *
 * @public
 */
export type FileDiff = Fields<typeof fileDiffFields>;

const fileDiff: Schema<FileDiff> = z.object(fileDiffFields);

/** @public */
export const previewFields = {
  files: z.array(fileDiff),
  stoppedBefore: text
    .optional()
    .describe('Id of the first step that cannot run in a preview.'),
  message: text
    .optional()
    .describe('Explains why files are missing, if any are.'),
  fails: z
    .boolean()
    .optional()
    .describe(
      'Set if a step has failed for a reason that a retry does not remove, so the promotion is likely to fail too. `message` has the cause.',
    ),
};

/** The files that a promotion would change. @public */
export type Preview = Fields<typeof previewFields>;

export const previewSchema: Schema<Preview> = z.object(previewFields);

/**
 * The files that one step of a promotion committed.
 *
 * @public
 */
export interface StepChanges {
  /** Index of the step. */
  step: number;
  /** Absent if the diff was not recorded. */
  files?: FileDiff[];
  /** Number of omitted files. */
  more?: number;
}

/**
 * The commits and file changes that a promotion shipped.
 *
 * @public
 */
export interface PromotionChanges {
  /** For each freight, the commits since the freight that it replaced. */
  source: FreightChanges[];
  /** Absent if the caller may not preview promotions to the stage. */
  committed?: StepChanges[];
}

export const promotionChangesSchema: Schema<PromotionChanges> = z.object({
  source: z
    .array(freightChangesSchema)
    .describe(
      'For each freight, the commits since the freight that it replaced.',
    ),
  committed: z
    .array(
      z.object({
        step: z.number().describe('Index of the step.'),
        files: z
          .array(fileDiff)
          .optional()
          .describe('At most 300. Absent if the diff was not recorded.'),
        more: z.number().optional().describe('Number of omitted files.'),
      }),
    )
    .optional()
    .describe(
      'One for each step that committed. Absent if the caller may not preview promotions to the stage.',
    ),
});
