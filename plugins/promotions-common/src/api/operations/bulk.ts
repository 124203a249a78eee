import { z } from 'zod';
import {
  bulkPlanSchema,
  bulkQueryFields,
  pageOf,
  versionHitSchema,
  versionQueryFields,
} from '../schemas';
import { operation } from './operation';

const tag = 'fleet';

/** @internal */
export const versionHitPageSchema = pageOf(versionHitSchema);

/** @internal */
export const bulkOperations = {
  findVersions: operation({
    id: 'findVersions',
    method: 'get',
    path: '/fleet/versions',
    tag,
    summary: 'Find where freight runs, ran and waits in all pipelines',
    query: z.strictObject(versionQueryFields),
    result: versionHitPageSchema,
    success: { 200: 'A page of pipelines, by name.' },
  }),
  planBulk: operation({
    id: 'planBulk',
    method: 'get',
    path: '/fleet/plan',
    tag,
    summary: 'Decide what an action would do in many pipelines',
    description:
      'Changes nothing. Carry out a row with the call for one promotion, approval or rejection. Pipelines that you may not see have no rows.',
    query: z.strictObject(bulkQueryFields),
    result: bulkPlanSchema,
    success: { 200: 'At least one row for each pipeline.' },
  }),
};
