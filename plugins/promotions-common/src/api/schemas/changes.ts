import { z } from 'zod';
import { Fields, Schema, text, timestamp } from '../../model/fields';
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
  at: timestamp.describe('When it was committed.'),
  url: text.optional(),
  changeRequest: changeRequest
    .optional()
    .describe('The pull or merge request that it came with.'),
};

/** A commit that comes to a stage, or is taken back. @public */
export type ChangedCommit = Fields<typeof changedCommitFields>;

const changedCommit: Schema<ChangedCommit> = z.object(changedCommitFields);

/** @public */
export const artifactChangesFields = {
  artifact: text.describe('Key within the freight.'),
  repository: text.describe('Name of the artifact if it has no repository.'),
  url: text.optional(),
  from: text
    .optional()
    .describe(
      'Version in the stage, of a commit its full hash. Absent if it has none.',
    ),
  to: text.describe('Version in the freight, of a commit its full hash.'),
  compareUrl: text.optional(),
  direction: z
    .enum(['forward', 'back', 'diverged', 'unknown'])
    .describe(
      '`back`: `commits` are taken back. `diverged`: some are also taken back, as `message` says.',
    ),
  commits: z.array(changedCommit).describe('Newest first, at most 250.'),
  more: z.number().describe('Commits that were left out.'),
  message: text
    .optional()
    .describe('A sentence: why the commits are not known, or not all.'),
};

/** What changes of one artifact. @public */
export type ArtifactChanges = Fields<typeof artifactChangesFields>;

const artifactChanges: Schema<ArtifactChanges> = z.object(
  artifactChangesFields,
);

/** @public */
export const freightChangesFields = {
  from: text
    .optional()
    .describe('Id of the freight of the same origin in the stage.'),
  to: text.describe('Id of the freight.'),
  repositories: z.array(artifactChanges).describe('One for each artifact.'),
  unfinished: z
    .literal(true)
    .optional()
    .describe(
      'A repository is still being read, which may take minutes the first time. Ask again to get its commits.',
    ),
};

/** What changes in a stage with freight. @public */
export type FreightChanges = Fields<typeof freightChangesFields>;

/** @public */
export const freightChangesSchema: Schema<FreightChanges> =
  z.object(freightChangesFields);

/** @public */
export const previewRequestFields = {
  stage: name,
  freight: freightRef,
  with: companions,
};

/** @public */
export type PreviewRequest = Fields<typeof previewRequestFields>;

/** @public */
export const previewRequestSchema: Schema<PreviewRequest> =
  z.strictObject(previewRequestFields);

/** @public */
export const fileDiffFields = {
  repository: text,
  path: text,
  diff: text.describe('In the unified format of git.'),
  truncated: z.boolean().optional().describe('The diff is longer.'),
};

/** How a promotion changes a file. @public */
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
    .describe('A sentence: why files are missing, if some are.'),
};

/** The files that a promotion would change. @public */
export type Preview = Fields<typeof previewFields>;

/** @public */
export const previewSchema: Schema<Preview> = z.object(previewFields);
