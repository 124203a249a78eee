import { z } from 'zod';
import { Fields, flag, jsonObject, Schema, text, timestamp } from './fields';

/** @public */
export const versionFieldFields = {
  path: text.describe('Path of the file in the repository.'),
  format: text
    .optional()
    .describe(
      '`env`, `properties`, `tfvars` or `toml`. Absent for YAML and JSON.',
    ),
  document: z
    .union([z.number(), jsonObject])
    .optional()
    .describe('Selects a document of the file, as in `yaml-update`.'),
  key: z
    .array(text)
    .optional()
    .describe(
      'Path of the key. In a list, `name=x` selects an item by its name.',
    ),
  linePrefix: text
    .optional()
    .describe('In a file without keys, the text that precedes the value.'),
  value: text
    .optional()
    .describe(
      'Absent if it is not set. Without `key` and `linePrefix`, the hash of the file.',
    ),
  image: text
    .optional()
    .describe('The image repository that the file names beside the value.'),
  origin: text
    .optional()
    .describe('The origin whose version a promotion wrote here.'),
  ineffective: flag
    .optional()
    .describe(
      'Whether the promotion that wrote it left the image of another version in the files.',
    ),
};

/**
 * A place in a repository to which a stage writes something that depends on the
 * version.
 *
 * @public
 */
export type VersionField = Fields<typeof versionFieldFields>;

const versionField: Schema<VersionField> = z.object(versionFieldFields);

/** @public */
export const heldVersionsFields = {
  freight: z.array(text).describe('Ids of the freight, one per origin.'),
  value: text.optional().describe('A value that matches no version.'),
};

/** The versions that a branch or a target has. @public */
export type HeldVersions = Fields<typeof heldVersionsFields>;

export const heldVersionsSchema: Schema<HeldVersions> =
  z.object(heldVersionsFields);

/** @public */
export const outsideChangeFields = {
  commit: text,
  author: text,
  committedAt: timestamp,
  changeRequest: text.optional().describe('Number of its pull request.'),
  claimedPromotion: text
    .optional()
    .describe(
      'Id of the promotion that the commit names, if the database has not recorded its write. Anybody who can push can name one.',
    ),
  replaced: z
    .array(text)
    .describe('Ids of the freight that Promotions wrote, and that is gone.'),
  ineffective: z
    .object({ tag: text, freight: text })
    .optional()
    .describe(
      'Present if the commit set this tag, but left the digest that selects this freight.',
    ),
  accepted: flag
    .optional()
    .describe('Whether automation was resumed, and may overwrite the change.'),
};

/** A commit that changed version fields without a promotion. @public */
export type OutsideChange = Fields<typeof outsideChangeFields>;

const outsideChange: Schema<OutsideChange> = z.object(outsideChangeFields);

/** @public */
export const desiredStateFields = {
  stage: text,
  target: text.optional().describe('Absent if it applies to all targets.'),
  repository: text,
  branch: text.describe('Empty if the default branch could not be read.'),
  commit: text.optional().describe('The commit at which the fields were read.'),
  fields: z.array(versionField),
  ...heldVersionsFields,
  change: outsideChange
    .optional()
    .describe('Present while the fields differ from what Promotions wrote.'),
  error: text.optional().describe('Why the desired state is unknown.'),
  outage: z
    .object({ system: text, since: timestamp })
    .optional()
    .describe('Present if the error affects the whole git host.'),
};

/** The values of a stage's version fields at the head of a branch. @public */
export type DesiredState = Fields<typeof desiredStateFields>;

export const desiredStateSchema: Schema<DesiredState> =
  z.object(desiredStateFields);

/** A branch to which a stage writes. */
export type WritePlace = Pick<
  DesiredState,
  'stage' | 'target' | 'repository' | 'branch'
>;

export type StoredDesiredState = DesiredState & {
  /** The commit up to which the branch was searched for outside changes. */
  searchedCommit?: string;
  /** The latest promotion whose write that search has seen. */
  searchedPromotion?: string;
  /** In an external stage, the commits whose versions have not arrived yet, oldest first. */
  undeployed?: Array<
    Pick<OutsideChange, 'commit' | 'author' | 'committedAt' | 'changeRequest'> &
      HeldVersions
  >;
};

/** The version fields at one commit. */
export interface FieldReading {
  fields: VersionField[];
  /** Ids of the freight of the promotions that wrote exactly these values. */
  written: string[];
}

/**
 * The result of a `HistoryLookup`: the version fields at the reported commit or,
 * if it has none, the queried commits that it contains.
 */
export type CommitReading = FieldReading | { contains: string[] };
