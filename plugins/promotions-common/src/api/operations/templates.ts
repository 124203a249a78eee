import { z } from 'zod';
import { templateManagePermission } from '../permissions';
import {
  publishTemplateSchema,
  templateAssignmentsSchema,
  templateListSchema,
  templatePreviewSchema,
  templateRolloutSchema,
  templateVersionSchema,
} from '../schemas';
import { name } from '../schemas/text';
import { operation } from './operation';

const administration = {
  tag: 'administration',
  permission: templateManagePermission,
  check: 'andManagePolicies',
} as const;
const params = z.strictObject({ template: name });
const invalid = 'A version does not exist, or a filter is not valid.';

export const templateOperations = {
  listTemplates: operation({
    ...administration,
    id: 'listTemplates',
    method: 'get',
    path: '/templates',
    summary: 'List pipeline templates with their versions and rollouts',
    result: templateListSchema,
    success: { 200: 'All templates, sorted by name.' },
  }),
  listTemplateAssignments: operation({
    ...administration,
    check: 'orCatalogPlugin',
    id: 'listTemplateAssignments',
    method: 'get',
    path: '/templates/assignments',
    summary: 'List the filters that assign templates',
    result: templateAssignmentsSchema,
    success: { 200: 'All filters. The first match wins.' },
  }),
  publishTemplate: operation({
    ...administration,
    id: 'publishTemplate',
    method: 'post',
    path: '/templates',
    summary: 'Publish a version of a template',
    body: publishTemplateSchema,
    result: templateVersionSchema,
    success: { 200: 'The version was already published.', 201: 'The version.' },
    refusals: {
      400: 'The document has errors.',
      409: 'This version, or a higher one, already exists.',
    },
  }),
  previewTemplateRollout: operation({
    ...administration,
    id: 'previewTemplateRollout',
    method: 'post',
    path: '/templates/{template}/preview',
    summary: 'Preview the changes and errors that a rollout would cause',
    params,
    body: templateRolloutSchema,
    result: templatePreviewSchema,
    success: { 200: 'The preview.' },
    refusals: { 400: invalid },
  }),
  setTemplateRollout: operation({
    ...administration,
    id: 'setTemplateRollout',
    method: 'put',
    path: '/templates/{template}/rollout',
    summary: 'Set which entities get which version of a template',
    params,
    body: templateRolloutSchema,
    result: templateRolloutSchema,
    success: { 202: 'The rollout continues in the background.' },
    refusals: {
      400: invalid,
      409: 'The rollout is defined in the configuration.',
    },
  }),
};
