import { z } from 'zod';
import { DocumentError, documentErrorFields } from '../../model';
import { Fields, Schema, text, timestamp } from '../../model/fields';

const documentError: Schema<DocumentError> = z.object(documentErrorFields);

/** @public */
export const documentStatusFields = {
  ref: text.describe(
    'The resolved reference, such as `url:https://…/promotions.yaml`.',
  ),
  url: text.optional().describe('Link for viewing the document.'),
  state: z.enum(['Good', 'Broken']),
  errors: z
    .array(documentError)
    .describe(
      'During an outage of its host, a `Good` document has one `transient` error.',
    ),
  readAt: timestamp.optional().describe('Time of the last read attempt.'),
  inForceSince: timestamp
    .optional()
    .describe('When the active version of the document was first read.'),
};

/**
 * The result of the last read of a pipeline document.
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
    'Name from the document, or from its reference until a valid document has been read.',
  ),
  title: text.optional(),
};

/**
 * The fields that identify a pipeline.
 *
 * @public
 */
export type PipelineName = Fields<typeof pipelineNameFields>;

export const pipelineNameSchema: Schema<PipelineName> =
  z.object(pipelineNameFields);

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
      'Whether the pipeline resembles an earlier one. Automatic promotion and rollback are paused until it is confirmed.',
    ),
  createdAt: timestamp,
  updatedAt: timestamp,
};

/** @public */
export type PipelineSummary = Fields<typeof pipelineSummaryFields>;

export const pipelineSummarySchema: Schema<PipelineSummary> = z.object(
  pipelineSummaryFields,
);
