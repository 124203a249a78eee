import { z } from 'zod';
import {
  conditionSchema,
  currentFreightSchema,
  decisionSchema,
  freezeSchema,
  freightRequestSchema,
  freightWithStatusSchema,
  gateSchema,
  holdSchema,
  overrideSchema,
  promotionSchema,
  stageRunSchema,
  stageTaskSchema,
  targetFields,
  targetStateSchema,
} from '../../model';
import {
  Fields,
  flag,
  Schema,
  text,
  texts,
  timestamp,
} from '../../model/fields';
import { stageFailureSchema } from './failure';
import { pipelineSummarySchema } from './pipeline';

/** @public */
export const stagePermissionsFields = {
  promote: flag,
  abort: flag,
  clear: flag,
  hold: flag,
  reject: flag.describe('Reject freight here, and withdraw that.'),
  approve: flag.describe(
    'Approve what gates ask approval for, as far as the gates let them.',
  ),
  override: flag.describe('Break glass.'),
  reportCondition: flag,
};

/** What the caller may do in a stage. @public */
export type StagePermissions = Fields<typeof stagePermissionsFields>;

/** @public */
export const candidateReasonSchema = z.enum([
  'policy',
  'current',
  'failed',
  'hold',
  'inFlight',
  'none',
]);

/** @public */
export type CandidateReason = z.infer<typeof candidateReasonSchema>;

/** @public */
export const autoPromotionViewFields = {
  enabled: flag,
  policy: text.optional(),
  candidate: text
    .optional()
    .describe('Freight that would be, or is about to be, promoted.'),
  reason: candidateReasonSchema
    .optional()
    .describe('Where nothing is promoted.'),
  message: text,
};

/** Why a stage promotes on its own, or does not. @public */
export type AutoPromotionView = Fields<typeof autoPromotionViewFields>;

/** @public */
export const autoRollbackViewFields = {
  enabled: flag,
  policy: text.optional(),
  gracePeriod: z
    .number()
    .optional()
    .describe('Milliseconds that a failure must last.'),
  message: text,
};

/** Whether a stage goes back on its own when it loses its health. @public */
export type AutoRollbackView = Fields<typeof autoRollbackViewFields>;

/** @public */
export const boardGateFields = {
  id: text.describe('Id of its requirement in decisions.'),
  gate: gateSchema,
  policy: text
    .optional()
    .describe('Name of the policy that makes it mandatory.'),
};

/**
 * A gate as a page shows it.
 *
 * @public
 */
export type BoardGate = Fields<typeof boardGateFields>;

const autoPromotion: Schema<AutoPromotionView> = z.object(
  autoPromotionViewFields,
);
const autoRollback: Schema<AutoRollbackView> = z.object(autoRollbackViewFields);
const boardGate: Schema<BoardGate> = z.object(boardGateFields);
const stagePermissions: Schema<StagePermissions> = z.object(
  stagePermissionsFields,
);

/** @public */
export const stageEnvironmentFields = {
  name: text,
  title: text.optional(),
  color: text.optional(),
  entityRef: text.optional(),
  owners: z.array(text).describe('Groups and users who release there.'),
  reason: text
    .optional()
    .describe('A sentence: what makes the stage belong to it.'),
};

/** The environment of a stage, as a page shows it. @public */
export type StageEnvironment = Fields<typeof stageEnvironmentFields>;

const stageEnvironment: Schema<StageEnvironment> = z.object(
  stageEnvironmentFields,
);

/** @public */
export const boardStageFields = {
  name: text,
  description: text.optional(),
  labels: texts,
  environment: stageEnvironment
    .optional()
    .describe('The environment whose rules it is under.'),
  controlFlow: flag,
  requests: z.array(freightRequestSchema),
  upstreams: z
    .array(text)
    .describe('Names of all stages that it takes freight from.'),
  targets: z.array(
    z.object({ ...targetFields, state: targetStateSchema.optional() }),
  ),
  requiredTargets: z.number(),
  gates: z
    .array(boardGate)
    .describe('Those of the document, and those that policies add.'),
  freezes: z
    .array(freezeSchema)
    .describe('Freezes that are meant for the stage, open now or later.'),
  current: z.array(currentFreightSchema),
  run: stageRunSchema.optional().describe("The stage's newest run."),
  tasks: z
    .array(stageTaskSchema)
    .describe("Tasks of that run's present round."),
  conditions: z.array(conditionSchema),
  healthy: z
    .array(text)
    .optional()
    .describe('Types of the conditions that its health consists of.'),
  promotion: promotionSchema.optional().describe('The one that runs.'),
  queue: z.array(promotionSchema).describe('Pending ones, next first.'),
  lastPromotion: promotionSchema.optional().describe('The newest that ended.'),
  asks: z
    .array(decisionSchema)
    .optional()
    .describe(
      'Approvals that running steps ask for, each as a decision with one requirement.',
    ),
  autoPromotion,
  autoRollback,
  holds: z.array(holdSchema),
  overrides: z.array(overrideSchema).describe('Overrides that count now.'),
  suggestion: decisionSchema
    .optional()
    .describe(
      'The decision for the freight that the button offers: the newest eligible one that is newer than what is current; where none is eligible the newest that can be requested, or else the newest that is newer, whose decision then says why not; where nothing is newer what is current. One of `failures` only where nothing else is newer. Absent when the pipeline has no freight of a requested origin.',
    ),
  rollback: decisionSchema
    .optional()
    .describe(
      'The decision for the freight to go back to: what was verified there last before what is current, and has not failed or been rejected there since. Absent where there is none.',
    ),
  failures: z
    .array(stageFailureSchema)
    .optional()
    .describe(
      'Freight whose latest attempt in the stage failed, newest first. Absent where there is none.',
    ),
  permissions: stagePermissions,
};

/** @public */
export type BoardStage = Fields<typeof boardStageFields>;

/** @public */
export const boardStageSchema: Schema<BoardStage> = z.object(boardStageFields);

/** @public */
export const originNoteFields = {
  origin: text,
  message: text.describe('Full sentences.'),
  failed: flag.describe(
    'It could not look; else nothing counts of what is there.',
  ),
};

/**
 * Why an origin finds no freight.
 *
 * @public
 */
export type OriginNote = Fields<typeof originNoteFields>;

const originNote: Schema<OriginNote> = z.object(originNoteFields);

/** @public */
export const boardFields = {
  pipeline: pipelineSummarySchema,
  at: timestamp.describe('The instant that all decisions were taken for.'),
  origins: z.array(text),
  originNotes: z
    .array(originNote)
    .optional()
    .describe(
      'Of origins that look for freight themselves; absent when all find some.',
    ),
  stages: z.array(boardStageSchema),
  freight: z.array(freightWithStatusSchema).describe('Newest first.'),
  namedFreight: z
    .array(freightWithStatusSchema)
    .optional()
    .describe(
      'Freight that is not among `freight` but that a stage names: what it runs, what is promoted to it, what its targets report, what it may take next.',
    ),
  freightTotal: z
    .number()
    .describe('How many freight the pipeline has in all.'),
  nextFreightCursor: text.optional(),
  permissions: z.object({
    createFreight: flag,
    refresh: flag,
    reject: flag.describe('Reject freight in the whole pipeline.'),
  }),
};

/**
 * Everything that the entity tab shows, in one call.
 *
 * @public
 */
export type Board = Fields<typeof boardFields>;

/** @public */
export const boardSchema: Schema<Board> = z.object(boardFields);
