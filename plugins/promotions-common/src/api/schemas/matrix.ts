import { z } from 'zod';
import { findingFields, STAGE_STATUSES } from '../../model';
import { Fields, flag, Schema, text, timestamp } from '../../model/fields';
import { anyOf, fleetFilterFields } from './fleetFilter';
import { limit, pageFields } from './page';
import { apiLimits, line } from './text';

/** A stage is far behind if it lags the first stage by this many versions. */
export const FAR_BEHIND_VERSIONS = 5;

const status = z.enum(STAGE_STATUSES);

/** @public */
export const matrixQueryFields = {
  ...fleetFilterFields,
  state: anyOf(
    z.enum(
      [
        ...STAGE_STATUSES,
        'waiting',
        'frozen',
        'behind',
        'farBehind',
        'invalidDocument',
        'abortedPartway',
        'stalled',
        'needsAttention',
      ],
      'must be a state, such as unhealthy, verified or waiting. See openapi.json for all states',
    ),
  ).describe(
    `Comma-separated states. Matches pipelines with a stage in one of these states, within the selected environments. \`unhealthy\`: a health condition is failing, in any state. \`waiting\`: waiting for approval. \`frozen\`: a freeze is active. \`behind\`: behind the newest in an earlier stage. \`farBehind\`: at least ${FAR_BEHIND_VERSIONS} versions behind. \`rolledBack\`: also after a rollback by a user. \`invalidDocument\`: the pipeline's document has errors. \`abortedPartway\`: an aborted promotion may have changed the stage. \`stalled\`: a release has made no progress within its deadline. \`needsAttention\`: the owners, the requester or an administrator must act on a finding, or automation is paused.`,
  ),
  name: line(apiLimits.reference)
    .optional()
    .describe('Part of the name or title of the entity or pipeline.'),
  order: z
    .enum(['name', 'owner', 'system'])
    .optional()
    .describe('Defaults to `name`. Rows without an owner or system come last.'),
  limit: limit(apiLimits.matrixRows),
  cursor: pageFields.cursor,
};

/**
 * Filters, sorts and pages the rows of the matrix.
 *
 * @public
 */
export type MatrixQuery = Fields<typeof matrixQueryFields>;

/** @public */
export const matrixFreightFields = {
  freight: text.describe('Id of the freight.'),
  version: text,
};

/**
 * A freight reference in the matrix.
 *
 * @public
 */
export type MatrixFreight = Fields<typeof matrixFreightFields>;

const freight: Schema<MatrixFreight> = z.object(matrixFreightFields);

/** @public */
export const matrixCurrentFields = {
  ...matrixFreightFields,
  origin: text,
  since: timestamp,
  colorIndex: z
    .number()
    .optional()
    .describe('The `colorIndex` of the freight.'),
  behind: z
    .number()
    .describe(
      'Number of versions of the origin that the stage is behind the newest in an earlier stage.',
    ),
};

/**
 * The current freight of a stage from one origin.
 *
 * @public
 */
export type MatrixCurrent = Fields<typeof matrixCurrentFields>;

const current: Schema<MatrixCurrent> = z.object(matrixCurrentFields);

/** @public */
export const matrixStageFields = {
  name: text,
  state: status,
  findings: z
    .array(
      z.object({
        kind: findingFields.kind,
        tone: findingFields.tone,
        needs: findingFields.needs,
        since: findingFields.since,
        system: text
          .optional()
          .describe(
            'The shared system that cannot be read. Omitted in the same cases as `message`.',
          ),
        by: text
          .optional()
          .describe(
            'The user who caused it. Omitted in the same cases as `message`.',
          ),
        message: text
          .optional()
          .describe(
            'The start of its cause, if it needs attention and you can read all stages of the pipeline.',
          ),
      }),
    )
    .describe(
      "The stage's first finding, followed by the others on which somebody must act, and its pauses. The board has their full texts.",
    ),
  unhealthy: flag
    .optional()
    .describe(
      'Set if a health condition is failing while the state is not `unhealthy`, for example during a deployment.',
    ),
  rolledBack: flag
    .optional()
    .describe('Set if the last promotion rolled the stage back.'),
  rolledBackFrom: text
    .optional()
    .describe('The versions that this rollback replaced.'),
  noEnvironment: flag
    .optional()
    .describe(
      'Set if the stage has no environment, although it is named like an environment or like a stage in one. The freezes and policies of that environment can miss it.',
    ),
  current: z.array(current).describe('Current freight, one per origin.'),
  serving: z
    .object({ version: text, behind: matrixCurrentFields.behind })
    .optional()
    .describe('The headline of the stage. Absent if `current` says the same.'),
  external: z.boolean().optional().describe('Whether another tool deploys it.'),
  final: flag.optional().describe('Set if no later stage deploys.'),
  inGit: text
    .optional()
    .describe(
      'The version that git has instead of `current`: after a change outside Promotions, or before the first promotion.',
    ),
  incoming: z
    .array(freight)
    .describe('Freight that is being promoted to the stage.'),
  waiting: z.array(freight).describe('Freight that is waiting for approval.'),
  freeze: z
    .object({ title: text, until: timestamp.optional() })
    .optional()
    .describe(
      'The active freeze of the stage. If there are several, the one that ends last.',
    ),
  next: z
    .enum(['available', 'unverified', 'blocked'])
    .optional()
    .describe(
      'The state of the suggested freight. `unverified`: too few upstream stages have verified it. `blocked`: another requirement is open, such as a window or a soak time. `available`: it can be promoted, or waits only for approvals, checks or locks. Freezes do not count. Absent if no newer freight is suggested.',
    ),
  promotable: flag
    .optional()
    .describe(
      'Set if there is newer freight, none is incoming or waiting for approval, and you may promote to the stage. Gates are not evaluated.',
    ),
};

/** @public */
export type MatrixStage = Fields<typeof matrixStageFields>;

const stage: Schema<MatrixStage> = z.object(matrixStageFields);

/** @public */
export const matrixCellFields = {
  environment: text,
  state: status.describe('The worst state of its stages.'),
  stages: z.array(stage).describe('At least one.'),
};

/** The stages of a pipeline in one environment. @public */
export type MatrixCell = Fields<typeof matrixCellFields>;

const cell: Schema<MatrixCell> = z.object(matrixCellFields);

/** @public */
export const matrixRowFields = {
  pipelineId: text,
  name: text.describe('Name of the pipeline.'),
  title: text.optional().describe('Title of the pipeline.'),
  entityRef: text,
  entityTitle: text.optional(),
  owner: text
    .optional()
    .describe(
      'Entity reference of the owner, or of the first owner if there are several.',
    ),
  system: text.optional().describe('Entity reference of the system.'),
  type: text.optional(),
  broken: flag.describe('Whether the pipeline document has errors.'),
  documentError: z
    .object({
      message: text
        .optional()
        .describe(
          'The first error. Absent if the caller cannot read the whole pipeline.',
        ),
      since: timestamp.optional().describe('When the document became invalid.'),
    })
    .optional(),
  cells: z
    .array(cell)
    .describe(
      'One cell per environment in which the pipeline has stages, upstream first.',
    ),
};

/** One pipeline in the matrix. @public */
export type MatrixRow = Fields<typeof matrixRowFields>;

const row: Schema<MatrixRow> = z.object(matrixRowFields);

/** @public */
export const matrixColumnFields = {
  name: text,
  title: text.optional(),
  color: text.optional(),
};

/**
 * An environment, or a stage name for stages without an environment.
 *
 * @public
 */
export type MatrixColumn = Fields<typeof matrixColumnFields>;

const column: Schema<MatrixColumn> = z.object(matrixColumnFields);

/** @public */
export const matrixPageFields = {
  items: z.array(row),
  columns: z
    .array(column)
    .describe('Columns of the returned rows, upstream first.'),
  stagesWithoutEnvironment: z
    .array(text)
    .optional()
    .describe('The names in `columns` that are only names of stages.'),
  nextCursor: text
    .optional()
    .describe(
      'Pass as `cursor` to get the next page. Absent on the last page.',
    ),
  catchingUp: flag
    .optional()
    .describe(
      'Set while many changed pipelines are being indexed. Rows may be missing or stale; repeat the request later.',
    ),
};

/** @public */
export type MatrixPage = Fields<typeof matrixPageFields>;

export const matrixPageSchema: Schema<MatrixPage> = z.object(matrixPageFields);

/** @public */
export const fleetChoicesFields = {
  environments: z.array(column).describe('Upstream first.'),
  stagesWithoutEnvironment: z
    .array(text)
    .optional()
    .describe('The names in `environments` that are only names of stages.'),
  owners: z.array(text),
  systems: z.array(text),
  domains: z.array(text),
  types: z.array(text),
  tags: z.array(text),
};

/**
 * The available fleet filter values, from the pipelines that the caller can
 * read.
 *
 * @public
 */
export type FleetChoices = Fields<typeof fleetChoicesFields>;

export const fleetChoicesSchema: Schema<FleetChoices> =
  z.object(fleetChoicesFields);
