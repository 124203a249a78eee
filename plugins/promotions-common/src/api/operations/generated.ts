import { templateManagePermission } from '../permissions';
import { generatedDocumentSchema, generationReportSchema } from '../schemas';
import { operation } from './operation';
import { pipelineParams } from './parameters';

export const generatedOperations = {
  getGeneratedDocument: operation({
    id: 'getGeneratedDocument',
    method: 'get',
    path: '/pipelines/{id}/generated-document',
    tag: 'pipelines',
    summary: 'Get the document that was generated from annotations',
    params: pipelineParams,
    result: generatedDocumentSchema,
    success: { 200: 'The document.' },
    refusals: {
      404: 'The pipeline is not generated, or has a stage that the caller may not read.',
    },
  }),
  getGenerationReport: operation({
    id: 'getGenerationReport',
    method: 'get',
    path: '/generation-report',
    tag: 'administration',
    permission: templateManagePermission,
    check: 'andReadEverything',
    summary: 'List the annotations and Applications that were not matched',
    description:
      'Also requires unconditional read access to pipelines, stages and catalog entities.',
    result: generationReportSchema,
    success: { 200: 'The report.' },
  }),
};
