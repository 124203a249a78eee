import { z } from 'zod';
import { ROLLBACK_TRIGGERS } from '../../model/administration';
import {
  candidateReasonSchema,
  conditionSchema,
  currentFreightSchema,
  decisionSchema,
  desiredStateSchema,
  findingSchema,
  freezeSchema,
  freightRequestSchema,
  freightWithStatusSchema,
  gateSchema,
  holdSchema,
  investigationSchema,
  OriginNote,
  originNoteFields,
  overrideSchema,
  promotionSchema,
  servingSchema,
  stageFailureSchema,
  stageRunSchema,
  stageTaskSchema,
  stepRecordFields,
  targetFields,
  targetStateSchema,
  taskPhaseSchema,
  trainNameFields,
} from '../../model';
import { boardCanarySchema } from '../../model/canary';
import {
  Fields,
  flag,
  Schema,
  text,
  texts,
  timestamp,
} from '../../model/fields';
import { linkSchema } from '../../model/link';
import { pipelineSummarySchema } from './pipeline';

/** @public */
export const stagePermissionsFields = {
  promote: flag,
  abort: flag,
  clear: flag,
  hold: flag,
  reject: flag.describe(
    'Reject freight in the stage, and withdraw rejections.',
  ),
  approve: flag.describe(
    'Approve at approval gates, subject to their list of approvers.',
  ),
  override: flag.describe('Override gates and freezes.'),
  reportCondition: flag,
  retract: flag
    .optional()
    .describe('Retract freight that was created by hand.'),
};

/**
 * The caller's permissions in a stage.
 *
 * @public
 */
export type StagePermissions = Fields<typeof stagePermissionsFields>;

/** @public */
export const autoPromotionViewFields = {
  enabled: flag,
  paused: flag
    .optional()
    .describe(
      'True if a policy enables it, but all automation is paused. `enabled` is then false.',
    ),
  policy: text.optional(),
  candidate: text
    .optional()
    .describe('Freight that would be, or is about to be, promoted.'),
  reason: candidateReasonSchema
    .optional()
    .describe('Why no freight is being promoted.'),
  maxAutoChange: z
    .enum(['patch', 'minor'])
    .optional()
    .describe('Largest version change that is promoted automatically.'),
  manualReason: text
    .optional()
    .describe(
      'Present if the suggested freight exceeds `maxAutoChange` or contains a rolled-back artifact, and explains it.',
    ),
  message: text,
};

/**
 * Status of automatic promotion in a stage.
 *
 * @public
 */
export type AutoPromotionView = Fields<typeof autoPromotionViewFields>;

/** @public */
export const autoRollbackViewFields = {
  enabled: flag,
  policy: text.optional(),
  gracePeriod: z
    .number()
    .optional()
    .describe('How long a failure must last, in milliseconds.'),
  triggers: z
    .array(z.enum(ROLLBACK_TRIGGERS))
    .optional()
    .describe('The kinds of failure that start a rollback, if it is enabled.'),
  message: text,
};

/**
 * Status of automatic rollback in a stage.
 *
 * @public
 */
export type AutoRollbackView = Fields<typeof autoRollbackViewFields>;

/** @public */
export const boardGateFields = {
  id: text.describe("Id of the gate's requirement in decisions."),
  gate: gateSchema,
  policy: text
    .optional()
    .describe('Name of the policy that makes it mandatory.'),
};

/**
 * A gate of a stage on the board.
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
  owners: z
    .array(text)
    .describe('Groups and users who release to the environment.'),
  reason: text
    .optional()
    .describe(
      'A sentence that explains why the stage belongs to the environment.',
    ),
};

/**
 * The environment of a stage on the board.
 *
 * @public
 */
export type StageEnvironment = Fields<typeof stageEnvironmentFields>;

const stageEnvironment: Schema<StageEnvironment> = z.object(
  stageEnvironmentFields,
);

/** @public */
export const boardStageFields = {
  name: text,
  formerNames: z
    .array(text)
    .optional()
    .describe('Names that the stage had before it was renamed.'),
  description: text.optional(),
  labels: texts,
  links: z
    .array(linkSchema)
    .optional()
    .describe('Links to where the stage and its targets run.'),
  environment: stageEnvironment
    .optional()
    .describe('The environment whose rules apply to the stage.'),
  controlFlow: flag,
  external: flag
    .optional()
    .describe(
      'Whether another tool deploys it, so that it takes no promotions.',
    ),
  findings: z
    .array(findingSchema)
    .describe('Everything that is true of the stage, most urgent first.'),
  investigation: investigationSchema
    .optional()
    .describe(
      'While the stage fails: what changed, and whether a rollback is justified.',
    ),
  canaries: z
    .array(boardCanarySchema)
    .optional()
    .describe('The Argo Rollouts that have not finished.'),
  requests: z.array(freightRequestSchema),
  upstreams: z.array(text).describe('Names of all upstream stages.'),
  targets: z.array(
    z.object({
      ...targetFields,
      state: targetStateSchema.optional(),
    }),
  ),
  desired: z
    .array(desiredStateSchema)
    .optional()
    .describe(
      'What git has, for each branch that the stage writes. Absent if its version fields are not known.',
    ),
  requiredTargets: z.number(),
  gates: z
    .array(boardGate)
    .describe('Gates from the document and from policies.'),
  freezes: z
    .array(freezeSchema)
    .describe('Active and upcoming freezes that apply to the stage.'),
  serving: servingSchema
    .optional()
    .describe(
      'What serves, and whether git and the last release agree with it. Absent if no version is known.',
    ),
  current: z
    .array(currentFreightSchema)
    .describe('What Promotions last released here. See `serving`.'),
  overwritten: z
    .array(text)
    .optional()
    .describe(
      'Ids of `current` freight that no longer runs, because another origin has since deployed the same image or chart.',
    ),
  isUnproven: flag
    .optional()
    .describe(
      'Set if nothing shows that the current freight has run in all of the stage.',
    ),
  unverified: z
    .array(text)
    .optional()
    .describe(
      'Ids of earlier freight that the stage ran but never verified. Returning to it is a rollback, although all gates apply. Covers at least this board and the newest 50 versions of each origin.',
    ),
  run: stageRunSchema.optional().describe("The stage's newest run."),
  rerunnable: z
    .array(taskPhaseSchema)
    .optional()
    .describe(
      'Phases of that run that a caller with `permissions.promote` can rerun now.',
    ),
  tasks: z
    .array(stageTaskSchema)
    .describe('Tasks of the current round of that run.'),
  conditions: z.array(conditionSchema),
  healthy: z
    .array(text)
    .optional()
    .describe('Condition types that determine the health of the stage.'),
  promotion: promotionSchema.optional().describe('The running promotion.'),
  waitingSteps: z
    .array(
      z.object({
        waitingFor: stepRecordFields.waitingFor,
        message: stepRecordFields.message,
      }),
    )
    .optional()
    .describe(
      'The steps of that promotion that wait for a person, a known time or a window.',
    ),
  queue: z
    .array(promotionSchema)
    .describe('Pending promotions, in queue order.'),
  lastPromotion: promotionSchema
    .optional()
    .describe('The most recent finished promotion.'),
  asks: z
    .array(decisionSchema)
    .optional()
    .describe(
      'Approvals requested by running steps, each as a decision with one requirement. Its `details.preventSelfApproval` is the setting of the step.',
    ),
  autoPromotion,
  autoRollback,
  holds: z.array(holdSchema),
  train: z
    .object({ ...trainNameFields, freight: z.array(text) })
    .optional()
    .describe(
      'The open train that the stage is in, and the ids of its freight.',
    ),
  overrides: z.array(overrideSchema).describe('Active overrides.'),
  suggestion: decisionSchema
    .optional()
    .describe(
      'Decision for the freight that the promote button suggests. Among freight newer than the current one, this is the newest eligible freight, otherwise the newest that can be requested, otherwise the newest. Freight in `failures` is suggested only if there is no other newer freight. If nothing is newer, this is the current freight. Absent if the pipeline has no freight from a requested origin.',
    ),
  rollback: decisionSchema
    .optional()
    .describe(
      'Decision for the rollback target: the last freight verified in the stage before the current one that has not failed or been rejected there since. After a promotion that stopped partway, it is the current freight. Absent if there is none.',
    ),
  noWayBack: z
    .object({
      message: text.describe('The reason, and what to do.'),
      freight: text
        .optional()
        .describe(
          'Id of the earlier freight that is ruled out, if there is one.',
        ),
      rollback: z
        .object({
          promotionId: text.optional().describe('Absent if it was by hand.'),
          by: text,
          freight: z.array(text).describe('Ids of the freight it returned to.'),
        })
        .optional()
        .describe(
          'Present if the stage was rolled back in the last day. Going further needs a named version, such as `freight`.',
        ),
    })
    .optional()
    .describe('Present instead of `rollback`.'),
  failures: z
    .array(stageFailureSchema)
    .optional()
    .describe(
      'Freight whose latest attempt in the stage failed, newest first. Absent if there is none.',
    ),
  final: flag.optional().describe('Set if no later stage deploys.'),
  permissions: stagePermissions,
  contacts: z
    .object({ promote: z.array(text), override: z.array(text) })
    .optional()
    .describe('Groups and users who are known to have these permissions.'),
};

/** @public */
export type BoardStage = Fields<typeof boardStageFields>;

export const boardStageSchema: Schema<BoardStage> = z.object(boardStageFields);

const originNote: Schema<OriginNote> = z.object(originNoteFields);

/** @public */
export const boardFields = {
  pipeline: pipelineSummarySchema,
  at: timestamp.describe('The time at which all decisions were evaluated.'),
  automationPaused: flag
    .optional()
    .describe('True if the configuration pauses all automation.'),
  origins: z.array(text),
  originNotes: z
    .array(originNote)
    .optional()
    .describe(
      'Notes on origins that discover no freight. Absent if there are none.',
    ),
  excludedVersions: z
    .array(
      z.object({
        origin: text,
        reason: text.describe('Full sentences.'),
        versions: z.array(text).describe('Up to 10 examples.'),
        count: z.number(),
      }),
    )
    .optional()
    .describe(
      'What the subscriptions saw and left out in their last successful poll, by reason. Absent if there is nothing.',
    ),
  stages: z.array(boardStageSchema),
  inRemovedStages: z
    .array(z.object({ promotionId: text, stage: text, message: text }))
    .optional()
    .describe('The open promotions of stages that the document no longer has.'),
  freight: z.array(freightWithStatusSchema).describe('Newest first.'),
  namedFreight: z
    .array(freightWithStatusSchema)
    .optional()
    .describe(
      'Freight that is not in `freight` but that a stage refers to: current, being promoted, reported by a target, or suggested next.',
    ),
  freightTotal: z.number().describe('Total number of freight in the pipeline.'),
  nextFreightCursor: text.optional(),
  permissions: z.object({
    createFreight: flag,
    refresh: flag,
    reject: flag.describe('Reject freight in the whole pipeline.'),
  }),
};

/**
 * All the data shown on the entity tab.
 *
 * @public
 */
export type Board = Fields<typeof boardFields>;

export const boardSchema: Schema<Board> = z.object(boardFields);
