import { z } from 'zod';
import { Fields, Schema, text, timestamp } from '../../model/fields';

/** @public */
export const documentErrorFields = {
  path: text.describe(
    'Where in the document, as in `spec.stages[1].freight[0].origin`.',
  ),
  line: z.number().describe('1-based; 0 where the whole document is meant.'),
  column: z.number(),
  message: text.describe('A sentence that says what is wrong and what to do.'),
};

/**
 * One thing that is wrong with a pipeline document.
 *
 * @public
 */
export type DocumentError = Fields<typeof documentErrorFields>;

const documentError: Schema<DocumentError> = z.object(documentErrorFields);

/** @public */
export const documentStatusFields = {
  ref: text.describe(
    'The reference as resolved, such as `url:https://…/promotions.yaml`.',
  ),
  url: text.optional().describe('Where a person can look at it.'),
  state: z.enum(['Good', 'Broken']),
  errors: z.array(documentError),
  readAt: timestamp.optional().describe('The last attempt to read it.'),
  inForceSince: timestamp
    .optional()
    .describe('When the document in force was read first.'),
};

/**
 * How the document of a pipeline fared when it was last read.
 *
 * @public
 */
export type DocumentStatus = Fields<typeof documentStatusFields>;

const documentStatus: Schema<DocumentStatus> = z.object(documentStatusFields);

/** @public */
export const pipelineNameFields = {
  id: text,
  entityRef: text,
  name: text.describe(
    'From the document; from the reference until one was good.',
  ),
  title: text.optional(),
};

/** What names a pipeline. @public */
export type PipelineName = Fields<typeof pipelineNameFields>;

/** @public */
export const pipelineNameSchema: Schema<PipelineName> =
  z.object(pipelineNameFields);

/** @public */
export const pipelineStateSchema = z.enum(['Active', 'Broken', 'Archived']);

/** @public */
export const pipelineSummaryFields = {
  ...pipelineNameFields,
  description: text.optional(),
  state: pipelineStateSchema,
  revision: z.number(),
  document: documentStatus,
  unconfirmed: z
    .boolean()
    .optional()
    .describe(
      'It resembles an earlier pipeline. Automatic promotion and rollback wait for a confirmation.',
    ),
  createdAt: timestamp,
  updatedAt: timestamp,
};

/** @public */
export type PipelineSummary = Fields<typeof pipelineSummaryFields>;

/** @public */
export const pipelineSummarySchema: Schema<PipelineSummary> = z.object(
  pipelineSummaryFields,
);
