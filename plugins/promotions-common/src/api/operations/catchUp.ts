import { z } from 'zod';
import { policyManagePermission } from '../permissions';
import { catchUpPageSchema, catchUpPlanSchema, pageFields } from '../schemas';
import { operation } from './operation';

const id = z.string().regex(/^[\w-]{1,64}$/);

export const catchUpRequestSchema = z.strictObject({
  pipelineId: id,
  digest: id.describe('The digest of the reviewed plan.'),
});

const access = {
  tag: 'administration',
  permission: policyManagePermission,
  check: 'andReadEverything',
} as const;

export const catchUpOperations = {
  planCatchUp: operation({
    ...access,
    id: 'planCatchUp',
    method: 'get',
    path: '/catch-up',
    summary: 'List where git or the targets are ahead of a restored database',
    description:
      'Read-only. Also requires unconditional read access to pipelines, stages and catalog entities.',
    query: z.strictObject({ cursor: pageFields.cursor }),
    result: catchUpPageSchema,
    success: { 200: 'The plans of a page of pipelines.' },
  }),
  applyCatchUp: operation({
    ...access,
    id: 'applyCatchUp',
    method: 'post',
    path: '/catch-up',
    summary: 'Record what a pipeline has deployed since the backup',
    description:
      'Writes only to the database, and can be repeated. Requires the same access as the plan.',
    body: catchUpRequestSchema,
    result: catchUpPlanSchema,
    success: { 200: 'The plan that was applied.' },
    refusals: { 409: 'The plan has changed.' },
  }),
};
