import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';
import { isTransientFailure } from '../../lib/isTransientFailure';

const REDACTED_ERROR = {
  path: '',
  line: 0,
  column: 0,
  message:
    'The document has errors. Viewing them requires access to all stages of the pipeline.',
};

const REDACTED_OUTAGE = {
  ...REDACTED_ERROR,
  message: 'Failed to read the document. Retrying later.',
  transient: true,
};

/**
 * Redacts a pipeline summary for a caller who may not see every possible stage.
 * Document errors name stages, and the document's location would let the caller
 * read it.
 */
export function narrowSummary(pipeline: PipelineSummary): PipelineSummary {
  const { document, name } = pipeline;
  const { url: _url, ref, errors, ...rest } = document;
  const redacted = isTransientFailure(errors)
    ? REDACTED_OUTAGE
    : REDACTED_ERROR;
  return {
    ...pipeline,
    // A pipeline that never had a valid document is named after its location.
    name: name === ref ? pipeline.entityRef : name,
    document: {
      ...rest,
      ref: '',
      errors: errors.length > 0 ? [redacted] : [],
    },
  };
}
