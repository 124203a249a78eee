import { z } from 'zod';
import {
  MAX_SET_SIZE,
  MAX_TRAIN_MEMBERS,
  trainMemberStateSchema,
  trainNameFields,
  trainStateSchema,
} from '../../model';
import { Fields, flag, Schema, text, timestamp } from '../../model/fields';
import { pageFields } from './page';
import { pipelineNameSchema } from './pipeline';
import {
  apiLimits,
  entityRef,
  freightRef,
  id,
  line,
  name,
  pipelineRef,
  prose,
  reviewedPlan,
} from './text';

const perMember = <T extends z.ZodType>(item: T) =>
  z.array(item).max(MAX_TRAIN_MEMBERS);

const memberId = line(apiLimits.reference).describe('The `id` of a member.');

const versions = z.array(freightRef).min(1).max(MAX_SET_SIZE);

/** @public */
export const trainRequestFields = {
  environment: name.describe(
    'The destination: an environment, or the name of stages that have none.',
  ),
  system: entityRef
    .optional()
    .describe("Selects the pipelines of a System's components."),
  pipelines: perMember(pipelineRef)
    .optional()
    .describe('Selects pipelines instead of a System.'),
  continues: id
    .optional()
    .describe(
      'Selects the pipelines and versions of a released train instead.',
    ),
  members: perMember(
    z.strictObject({
      pipeline: pipelineRef,
      stage: name
        .optional()
        .describe(
          "Defaults to all of the pipeline's stages in the destination.",
        ),
      freight: versions
        .optional()
        .describe(
          'At most one for each origin. Defaults to what serves, verified, in the upstream stage.',
        ),
      wave: z
        .number()
        .int()
        .min(1)
        .max(MAX_TRAIN_MEMBERS)
        .optional()
        .describe('Defaults to the order of `dependsOn` in the catalog.'),
      leaveOut: flag.optional(),
    }),
  )
    .optional()
    .describe('Changes to the default plan.'),
};

/** The components and versions of a new train. @public */
export type TrainRequest = Fields<typeof trainRequestFields>;

export const trainRequestSchema: Schema<TrainRequest> =
  z.strictObject(trainRequestFields);

/** @public */
export const createTrainFields = {
  ...trainRequestFields,
  title: line(apiLimits.title).optional(),
  reason: prose(apiLimits.reason).optional(),
  digest: line(apiLimits.reference)
    .optional()
    .describe(
      'The `digest` of the preview. The request fails if the plan has changed since.',
    ),
};

/** @public */
export type CreateTrainRequest = Fields<typeof createTrainFields>;

export const createTrainSchema: Schema<CreateTrainRequest> =
  z.strictObject(createTrainFields);

const namedVersions = z.array(
  z.object({ id: text, origin: text, version: text }),
);

const memberFields = {
  id: text.describe('Identifies the member within its train.'),
  pipeline: pipelineNameSchema,
  freight: namedVersions,
  replaces: namedVersions,
  choices: namedVersions
    .optional()
    .describe('The newest versions that are available to the stage.'),
  message: text
    .optional()
    .describe('What it waits for, or why it does not go.'),
};

/** @public */
export const trainPlanRowFields = {
  ...memberFields,
  stage: text
    .optional()
    .describe('Absent if the pipeline has none in the destination.'),
  status: z
    .enum([
      'member',
      'needsChoice',
      'refused',
      'skipped',
      'leftOut',
      'external',
      'later',
    ])
    .describe(
      '`skipped`: there is nothing to change. `later`: it follows another stage of the destination, and is left for the next train.',
    ),
  wave: z.number().optional().describe('Present for a member. The first is 1.'),
  hasFailed: flag
    .optional()
    .describe('In a rollback, set if the version that it replaces has failed.'),
};

/** @public */
export type TrainPlanRow = Fields<typeof trainPlanRowFields>;

const planRow: Schema<TrainPlanRow> = z.object(trainPlanRowFields);

/** @public */
export const trainPlanFields = {
  environment: text,
  title: text.describe('The default title.'),
  digest: text,
  rows: z.array(planRow),
  existing: text
    .optional()
    .describe('The id of the open train that already releases these versions.'),
};

/** The preview of a train, or of its rollback. @public */
export type TrainPlan = Fields<typeof trainPlanFields>;

export const trainPlanSchema: Schema<TrainPlan> = z.object(trainPlanFields);

/** @public */
export const trainMemberFields = {
  ...memberFields,
  stage: text,
  wave: z.number(),
  state: trainMemberStateSchema,
  promotionId: text.optional().describe('Its newest promotion.'),
  pullRequest: text
    .optional()
    .describe('URL of the pull request that it waits for.'),
  plan: text
    .optional()
    .describe(
      'The plan that an approval or a retry of its pending promotion covers.',
    ),
  actions: z
    .array(z.enum(['approve', 'retry', 'replace', 'leaveOut', 'goOn']))
    .describe('What the caller can do with it now.'),
};

/** One stage of a train, with its promotion. @public */
export type TrainMember = Fields<typeof trainMemberFields>;

const member: Schema<TrainMember> = z.object(trainMemberFields);

/** @public */
export const trainFields = {
  ...trainNameFields,
  reason: text.optional(),
  environment: text,
  system: text.optional().describe('The System of all its components.'),
  requestedBy: text,
  createdAt: timestamp,
  closedAt: timestamp.optional(),
  closedBy: text
    .optional()
    .describe('The user who withdrew it or rolled it back.'),
  undoOf: text.optional().describe('The id of the train that it rolls back.'),
  undoneBy: text.optional().describe('The id of the train that rolls it back.'),
  state: trainStateSchema,
  isPartlyReleased: flag.describe(
    'Whether it has changed some stages, and has not released all members.',
  ),
  message: text.describe(
    'Its state in one sentence, with the members that it waits for.',
  ),
  waitsFor: z
    .array(text)
    .describe('Ids of the members that it waits for, or that have stopped it.'),
  members: z.array(member).describe('Those that the caller may view, by wave.'),
  onward: z
    .array(text)
    .optional()
    .describe('For a released train, the destinations that follow its own.'),
  hiddenMembers: z.number().describe('The number of the others.'),
  actions: z
    .array(z.enum(['withdraw', 'rollBack']))
    .describe('What the caller can do with it now.'),
};

/** Promotions of several pipelines that go out together, in waves. @public */
export type Train = Fields<typeof trainFields>;

export const trainSchema: Schema<Train> = z.object(trainFields);

/** @public */
export const trainQueryFields = { system: entityRef.optional(), ...pageFields };

/** @public */
export type TrainQuery = Fields<typeof trainQueryFields>;

/** @public */
export const approveTrainFields = {
  members: perMember(
    z.strictObject({
      id: memberId,
      promotionId: id,
      plan: reviewedPlan.unwrap(),
    }),
  )
    .min(1)
    .describe('The members that you have reviewed, as the train listed them.'),
  decision: z
    .enum(['approve', 'reject'])
    .optional()
    .describe('Defaults to `approve`.'),
  comment: prose(apiLimits.reason).optional(),
};

/** @public */
export type ApproveTrainRequest = Fields<typeof approveTrainFields>;

export const approveTrainSchema: Schema<ApproveTrainRequest> =
  z.strictObject(approveTrainFields);

/** @public */
export const continueTrainFields = {
  members: perMember(
    z.strictObject({
      id: memberId,
      action: z
        .enum(['retry', 'replace', 'leaveOut', 'goOn'])
        .describe(
          '`retry` repeats what has failed. `goOn` lets later waves start without waiting for the member.',
        ),
      freight: versions.optional().describe('For `replace`, the fix.'),
      plan: reviewedPlan,
    }),
  ).min(1),
};

/** @public */
export type ContinueTrainRequest = Fields<typeof continueTrainFields>;

export const continueTrainSchema: Schema<ContinueTrainRequest> =
  z.strictObject(continueTrainFields);

/** @public */
export const rollBackTrainFields = {
  reason: prose(apiLimits.reason).optional(),
  leaveOut: perMember(memberId).optional(),
  mark: perMember(memberId)
    .optional()
    .describe(
      'The members whose version is marked as bad. Defaults to those that have failed.',
    ),
};

/** @public */
export type RollBackTrainRequest = Fields<typeof rollBackTrainFields>;

export const rollBackTrainSchema: Schema<RollBackTrainRequest> =
  z.strictObject(rollBackTrainFields);
