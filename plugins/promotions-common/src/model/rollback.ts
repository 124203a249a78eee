import { z } from 'zod';
import { conditionSchema } from './condition';
import { Fields, flag, Schema, text, timestamp } from './fields';

const cause = z.enum([
  'promotion',
  'deployment',
  'verification',
  'tasks',
  'health',
]);

/** @public */
export const rollbackEvidenceFields = {
  cause: cause.describe(
    '`promotion` and `deployment`: a new version failed to deploy. `verification`, `tasks` and `health`: the running version failed.',
  ),
  since: timestamp.describe('When the failure began.'),
  message: text,
  detail: text
    .optional()
    .describe('The message of the failed run or promotion.'),
  promotionId: text.optional().describe('The promotion that failed.'),
  runId: text.optional().describe('The stage run of the failing version.'),
  condition: conditionSchema
    .optional()
    .describe('The failing condition, as it was last observed.'),
};

/** The failure that an automatic rollback acted on. @public */
export type RollbackEvidence = Fields<typeof rollbackEvidenceFields>;

const evidence: Schema<RollbackEvidence> = z.object(rollbackEvidenceFields);

/** @public */
export const rollbackFields = {
  from: z.array(text).describe('Ids of the freight that is rolled back.'),
  evidence: evidence.optional().describe('Present for an automatic rollback.'),
  planOf: text
    .optional()
    .describe(
      'For an automatic rollback in an environment, the id of the promotion whose plan it runs.',
    ),
  undo: z
    .object({
      marks: flag.describe('Whether `from` is marked as rolled back.'),
    })
    .optional()
    .describe('Present if the rollback of a train has requested it.'),
  calledOff: flag
    .optional()
    .describe(
      'Set if it was withdrawn, rejected, aborted or closed before it changed the stage.',
    ),
};

/** Marks a promotion as a rollback. @public */
export type Rollback = Fields<typeof rollbackFields>;

export const rollbackSchema: Schema<Rollback> = z.object(rollbackFields);

/** Why a stage has no version to roll back to. */
export interface NoWayBack {
  message: string;
  /** The earlier freight that is ruled out, if there is one. */
  freight?: string;
  /** The recent rollback, if the reason is that going further needs a named version. */
  rollback?: { promotionId?: string; by: string; freight: string[] };
}

/** @public */
export const rollbackMarkFields = {
  kind: z
    .enum(['user', 'policy', 'git', 'cluster'])
    .optional()
    .describe(
      'Whether a user or a policy requested the rollback, or it was made in git or in the cluster.',
    ),
  at: timestamp,
  by: text.describe(
    'Entity ref of the requester, `policy:<name>`, the author of a commit, or `target:<name>` for a rollback in the cluster.',
  ),
  promotionId: text.describe(
    'The promotion that rolled the stage back. Empty if it happened outside Promotions.',
  ),
  reason: text.optional(),
  cause: cause
    .optional()
    .describe("The cause, from the promotion's rollback evidence."),
  requestedAt: timestamp
    .optional()
    .describe(
      'When the rollback was requested or committed, if it started or was noticed later.',
    ),
  ineffective: flag
    .optional()
    .describe(
      'Whether the rollback was only attempted: its promotion ended without changing the stage, or the tag was edited while the digest still selects this freight.',
    ),
};

/** Records that a stage was rolled back from a freight. @public */
export type RollbackMark = Fields<typeof rollbackMarkFields>;

export const rollbackMarkSchema: Schema<RollbackMark> =
  z.object(rollbackMarkFields);
