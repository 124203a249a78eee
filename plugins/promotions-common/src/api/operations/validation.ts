import { pipelineRefreshPermission } from '../permissions';
import {
  documentValidationSchema,
  documentWarningsSchema,
  validateDocumentSchema,
} from '../schemas';
import { operation } from './operation';
import { pipelineParams } from './parameters';

const tag = 'pipelines';

export const validationOperations = {
  validateDocument: operation({
    id: 'validateDocument',
    method: 'post',
    path: '/validate',
    tag,
    summary: 'Validate a pipeline document or template for an entity',
    description:
      'Applies the installed steps and sources, the environments, and the grants of the entity. Nothing is stored. The entity does not need a pipeline yet. You also need permission to read all of its stages.',
    permission: pipelineRefreshPermission,
    check: 'onEntity',
    body: validateDocumentSchema,
    result: documentValidationSchema,
    success: { 200: 'The errors and warnings.' },
    refusals: { 404: 'The entity does not exist, or you cannot read it.' },
  }),
  getDocumentWarnings: operation({
    id: 'getDocumentWarnings',
    method: 'get',
    path: '/pipelines/{id}/warnings',
    tag,
    summary: 'Get the likely mistakes in the active document of a pipeline',
    description:
      'Empty unless you can read all stages. With `promotions.environment.manage`, it also lists grants that let the pipeline write the files of another one.',
    params: pipelineParams,
    result: documentWarningsSchema,
    success: { 200: 'The warnings.' },
  }),
};
