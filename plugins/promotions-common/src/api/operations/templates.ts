import { z } from 'zod';
import { templateManagePermission } from '../../permissions';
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
};
const params = z.strictObject({ template: name });
const invalid = 'A version does not exist, or a filter is not valid.';

export const templateOperations = {
  listTemplates: operation({
    ...administration,
    id: 'listTemplates',
    method: 'get',
    path: '/templates',
    summary: 'List pipeline templates with their versions and roll-outs',
    result: templateListSchema,
    success: { 200: 'All templates, by name.' },
  }),
  listTemplateAssignments: operation({
    ...administration,
    id: 'listTemplateAssignments',
    method: 'get',
    path: '/templates/assignments',
    summary: 'List the filters that assign templates',
    result: templateAssignmentsSchema,
    success: { 200: 'All filters. The first that matches decides.' },
  }),
  publishTemplate: operation({
    ...administration,
    id: 'publishTemplate',
    method: 'post',
    path: '/templates',
    summary: 'Publish a version of a template',
    body: publishTemplateSchema,
    result: templateVersionSchema,
    success: { 200: 'It was already published.', 201: 'The version.' },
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
    summary: 'See what a roll-out would change and break',
    params,
    body: templateRolloutSchema,
    result: templatePreviewSchema,
    success: { 200: 'What would happen.' },
    refusals: { 400: invalid },
  }),
  setTemplateRollout: operation({
    ...administration,
    id: 'setTemplateRollout',
    method: 'put',
    path: '/templates/{template}/rollout',
    summary: 'Set who gets which version of a template',
    params,
    body: templateRolloutSchema,
    result: templateRolloutSchema,
    success: { 202: 'It is rolled out in the background.' },
    refusals: { 400: invalid, 409: 'The configuration defines the roll-out.' },
  }),
};
