import { z } from 'zod';
import { flag, text, timestamp } from './fields';

/** Number of applied changes that are stored for a condition or a target. */
export const MAX_APPLIED_CHANGES = 5;

export const appliedChangeSchema = z.object({
  at: timestamp.optional().describe('When it was applied. Absent if unknown.'),
  from: z.array(text).describe('The revisions before it, if they are known.'),
  to: z.array(text).describe('The revisions after it, if they are known.'),
  paths: z
    .array(text)
    .optional()
    .describe('The directories of the repository that are deployed.'),
  changedResources: flag
    .optional()
    .describe('Absent if the deployment tool does not say.'),
  sameVersion: flag
    .optional()
    .describe('Whether the target already had its version. Absent if unknown.'),
  promotionId: text.optional().describe('The promotion that started it.'),
  by: text.optional().describe('The user who started it.'),
});

/** A sync, reconciliation or upgrade, as the deployment tool reports it. */
export type AppliedChange = z.infer<typeof appliedChangeSchema>;

/** The promotion behind a commit or a sync. */
export interface ChangeWriter {
  promotionId: string;
  /** Whether it is a promotion to the stage itself. */
  isOwn: boolean;
  /** The name and entity of the pipeline, and the stage. */
  pipeline: string;
  entityRef: string;
  stage: string;
}

export interface ChangeCommit {
  commit: string;
  repository: string;
  subject: string;
  author: string;
  committedAt: string;
  url?: string;
  writer?: ChangeWriter;
}

/** What git and the database add to an applied change. */
export interface ChangeDetails {
  writer?: ChangeWriter;
  /** The commits to the deployed paths, oldest first. Absent if git cannot say. */
  commits?: ChangeCommit[];
  /** Whether `commits` is certain to be all of them. */
  isComplete?: boolean;
  /** The workloads in git that use no image of the release, such as `Deployment redis`. */
  otherWorkloads?: string[];
}

/** The details of the changes of a failing stage. Deleted when it recovers. */
export type ChangeReading = {
  stage: string;
  readAt: string;
  /** By the key of the change. */
  details: Record<string, ChangeDetails>;
  /** Why git could not be read. */
  error?: string;
};

const stageChangeSchema = z.object({
  kind: text.describe(
    '`failure`, `release`, `rollback`, `commit`, `promotion` for that of another pipeline or stage, `cluster`, or `firstSighting` for the version that the stage ran when Promotions began to watch. Later versions may add kinds.',
  ),
  at: timestamp.optional().describe('Absent if it is unknown.'),
  event: z
    .enum(['began', 'deployed', 'released', 'committed'])
    .describe('What happened at that time.'),
  title: text,
  detail: text.optional(),
  by: text.optional().describe("An entity ref, or a commit's author."),
  target: text.optional(),
  url: text.optional().describe('The check, the commit or the target.'),
  commit: text.optional(),
  promotionId: text.optional(),
  entityRef: text.optional().describe('The entity of another pipeline.'),
});

/** An entry in the list of what changed. */
export type StageChange = z.infer<typeof stageChangeSchema>;

export const QUESTIONS = [
  'recentRelease',
  'presentFailure',
  'betterWayBack',
  'nothingElse',
  'possible',
] as const;

export const investigationSchema = z.object({
  changes: z
    .array(stageChangeSchema)
    .describe('The failures and the changes around them, newest first.'),
  gaps: z
    .array(text)
    .describe('Sentences that say why the list may be incomplete.'),
  answers: z
    .array(
      z.object({
        question: z.enum(QUESTIONS),
        status: z.enum(['Met', 'Unmet', 'Waiting']),
        message: text,
      }),
    )
    .describe('A rollback is justified if all five are met.'),
});

/** The facts about the failure of a stage. */
export type Investigation = z.infer<typeof investigationSchema>;
