import { z } from 'zod';
import { Fields, flag, Schema, text, timestamp } from '../../model/fields';
import { STAGE_STATUSES } from '../../status/statuses';
import { anyOf, fleetFilterFields } from './fleetFilter';
import { limit, pageFields } from './page';
import { apiLimits, line } from './text';

const status = z.enum(STAGE_STATUSES);

/** @public */
export const matrixQueryFields = {
  ...fleetFilterFields,
  state: anyOf(
    z.enum(
      [...STAGE_STATUSES, 'waiting', 'behind'],
      'must be a state, such as unhealthy, verified or waiting. openapi.json lists all',
    ),
  ).describe(
    'States with commas between them. A stage in one of the chosen environments has to be in one. `waiting`: for a person. `behind`: the first stage.',
  ),
  name: line(apiLimits.reference)
    .optional()
    .describe('Part of the name or title of the entity or pipeline.'),
  order: z
    .enum(['name', 'owner', 'system'])
    .optional()
    .describe('Default: `name`. Rows without an owner or system come last.'),
  limit: limit(apiLimits.matrixRows),
  cursor: pageFields.cursor,
};

/** Which rows of the matrix, in which order. @public */
export type MatrixQuery = Fields<typeof matrixQueryFields>;

/** @public */
export const matrixFreightFields = {
  freight: text.describe('Its id.'),
  version: text,
};

/** Freight as the matrix names it. @public */
export type MatrixFreight = Fields<typeof matrixFreightFields>;

const freight: Schema<MatrixFreight> = z.object(matrixFreightFields);

/** @public */
export const matrixCurrentFields = {
  ...matrixFreightFields,
  origin: text,
  since: timestamp,
  behind: z
    .number()
    .describe('By how many versions of the origin the first stage is ahead.'),
};

/** What a stage runs of one origin. @public */
export type MatrixCurrent = Fields<typeof matrixCurrentFields>;

const current: Schema<MatrixCurrent> = z.object(matrixCurrentFields);

/** @public */
export const matrixStageFields = {
  name: text,
  state: status,
  current: z.array(current).describe('One for each origin that it runs.'),
  incoming: z.array(freight).describe('What is being promoted to it.'),
  waiting: z.array(freight).describe('What waits for approval by a person.'),
};

/** @public */
export type MatrixStage = Fields<typeof matrixStageFields>;

const stage: Schema<MatrixStage> = z.object(matrixStageFields);

/** @public */
export const matrixCellFields = {
  environment: text,
  state: status.describe('The worst of its stages.'),
  stages: z.array(stage).describe('At least one.'),
};

/** The stages of a pipeline in one environment. @public */
export type MatrixCell = Fields<typeof matrixCellFields>;

const cell: Schema<MatrixCell> = z.object(matrixCellFields);

/** @public */
export const matrixRowFields = {
  pipelineId: text,
  name: text.describe('Of the pipeline.'),
  title: text.optional().describe('Of the pipeline.'),
  entityRef: text,
  entityTitle: text.optional(),
  owner: text.optional().describe('An entity reference; the first of several.'),
  system: text.optional().describe('An entity reference.'),
  type: text.optional(),
  broken: flag.describe('Its document has errors.'),
  cells: z.array(cell).describe('Only where it has stages, upstream first.'),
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

/** An environment, or the name of stages that belong to none. @public */
export type MatrixColumn = Fields<typeof matrixColumnFields>;

const column: Schema<MatrixColumn> = z.object(matrixColumnFields);

/** @public */
export const matrixPageFields = {
  items: z.array(row),
  columns: z.array(column).describe('Those of these rows, upstream first.'),
  nextCursor: text
    .optional()
    .describe('Pass as `cursor` for the next page; absent on the last one.'),
  catchingUp: flag
    .optional()
    .describe(
      'Many pipelines have just changed. Rows may be missing or out of date: ask again.',
    ),
};

/** @public */
export type MatrixPage = Fields<typeof matrixPageFields>;

/** @internal */
export const matrixPageSchema: Schema<MatrixPage> = z.object(matrixPageFields);

/** @public */
export const fleetChoicesFields = {
  environments: z.array(column).describe('Upstream first.'),
  owners: z.array(text),
  systems: z.array(text),
  domains: z.array(text),
  types: z.array(text),
  tags: z.array(text),
};

/** What the fleet can be filtered by, as far as the caller sees it. @public */
export type FleetChoices = Fields<typeof fleetChoicesFields>;

/** @internal */
export const fleetChoicesSchema: Schema<FleetChoices> =
  z.object(fleetChoicesFields);
