import { z } from 'zod';
import { planChangeSchema } from '../../model/clearance';
import { Fields, Schema, text, timestamp } from '../../model/fields';
import { releaseOutcomeFields } from '../../model/release';
import {
  stepChangeRequestFields,
  stepCommitFields,
} from '../../model/stepResults';
import { deploymentFields } from './delivery';
import { pageFields } from './page';
import { entityRef, instant, name } from './text';
import { trainNameFields } from '../../model';

/** @public */
export const changeLogEntryFields = {
  id: text.describe('For a promotion or task, its id.'),
  at: timestamp.describe(
    'Time of the first write, or when Promotions detected the change.',
  ),
  kind: z.enum([
    'promotion',
    'task',
    'outside',
    'document',
    'policy',
    'freeze',
    'environment',
    'template',
  ]),
  environments: z
    .array(text)
    .describe(
      'Names of the affected environments, or of stages that have none. Empty if the change can affect all.',
    ),
  pipelineId: text.optional(),
  pipelineName: text.optional(),
  entityRef: text.optional(),
  owners: z.array(text).optional(),
  stage: text.optional(),
  name: text.optional().describe('Name of the task, rule or template.'),
  versions: z.array(text).optional(),
  rollback: z
    .boolean()
    .optional()
    .describe('Set if the promotion or external release is a rollback.'),
  external: z
    .boolean()
    .optional()
    .describe('Set if an outside change is the release of an external stage.'),
  canaryAction: text
    .optional()
    .describe(
      'Set if the task is an action on an Argo Rollout: `continue`, `retry` or `finish`.',
    ),
  unmet: z
    .array(z.object({ gate: text, kind: text, message: text }))
    .optional()
    .describe(
      'For an external release, the freezes, rejections and mandatory approvals that would have stopped a promotion.',
    ),
  commits: z
    .array(z.object(stepCommitFields))
    .optional()
    .describe('The last commit of each push or merge.'),
  changeRequests: z.array(z.object(stepChangeRequestFields)).optional(),
  actor: text
    .optional()
    .describe('The requester or editor. Absent if it is not known.'),
  author: text
    .optional()
    .describe('For an outside change, the unverified author of the commit.'),
  reason: text.optional(),
  train: z.object(trainNameFields).optional(),
  approvals: z
    .array(z.object({ gate: text, by: text, comment: text.optional() }))
    .optional(),
  overrides: z
    .array(z.object({ gate: text, by: text, reason: text.optional() }))
    .optional()
    .describe('Includes clearings, whose gate is `upstream` or `soak`.'),
  blockedMerges: z
    .array(
      z.object({
        url: text,
        by: text.optional().describe("The user's name on the forge."),
        gates: z.array(text),
      }),
    )
    .optional()
    .describe(
      'Pull requests that a user merged during a freeze or a closed window, without an override.',
    ),
  outcome: z.enum([
    'Running',
    'Succeeded',
    'Failed',
    'Errored',
    'Aborted',
    'Created',
    'Changed',
    'Deleted',
  ]),
  release: z
    .object({
      ...releaseOutcomeFields,
      failedPhase: z
        .enum(['deploy', 'verification', 'promotionTasks'])
        .optional(),
    })
    .optional()
    .describe(
      'For a promotion or an external release, the outcome of the whole release. `outcome` covers only its steps.',
    ),
  failure: deploymentFields.failure.describe(
    'What went wrong after the steps of a promotion had succeeded.',
  ),
  message: text.optional(),
  changes: z
    .array(planChangeSchema)
    .optional()
    .describe('The values before and after, as YAML.'),
  document: z
    .object({
      location: text,
      blob: text
        .optional()
        .describe('Git object id of the text, for `git log --find-object`.'),
    })
    .optional(),
  unknown: z
    .array(z.enum(['author', 'commit', 'before', 'write', 'names']))
    .optional()
    .describe(
      'What Promotions cannot know. `write`: whether an interrupted step wrote. `names`: the row was derived from older history, so its owners, and an environment that was not recorded, are those at the upgrade.',
    ),
};

/**
 * One write to an environment, or one change of its rules. Names are those at
 * the time of the change.
 *
 * @public
 */
export type ChangeLogEntry = Fields<typeof changeLogEntryFields>;

export const changeLogEntrySchema: Schema<ChangeLogEntry> =
  z.object(changeLogEntryFields);

/** @public */
export const changeLogQueryFields = {
  from: instant.optional().describe('Start time.'),
  to: instant.optional().describe('End time, exclusive.'),
  environment: name
    .optional()
    .describe('Includes the rows of its former names.'),
  owner: entityRef.optional().describe('An owner at the time of the change.'),
  entityRef: entityRef
    .optional()
    .describe('A current or former name of the component.'),
  category: z
    .enum(['writes', 'rules'])
    .optional()
    .describe(
      '`writes`: promotions, tasks and outside changes. `rules`: all other kinds.',
    ),
  ...pageFields,
};

/** @public */
export type ChangeLogQuery = Fields<typeof changeLogQueryFields>;
