import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';

const UNTOLD = {
  path: '',
  line: 0,
  column: 0,
  message:
    'The document has errors. Only people who may see all stages of the pipeline can see them.',
};

/**
 * A pipeline for somebody who may not see every stage that it has, or that a
 * document which is not in force yet gives it: errors name stages, and whoever
 * knows where the document lies may look there.
 */
export function narrowSummary(pipeline: PipelineSummary): PipelineSummary {
  const { document, name } = pipeline;
  const { url: _url, ref, errors, ...rest } = document;
  return {
    ...pipeline,
    // A document that has never been good has the name of where it lies.
    name: name === ref ? pipeline.entityRef : name,
    document: {
      ...rest,
      ref: '',
      errors: errors.length > 0 ? [UNTOLD] : [],
    },
  };
}
