import { z } from 'zod';
import {
  fleetChoicesSchema,
  matrixPageSchema,
  matrixQueryFields,
} from '../schemas';
import { operation } from './operation';

const tag = 'fleet';

/** @internal */
export const matrixOperations = {
  getMatrix: operation({
    id: 'getMatrix',
    method: 'get',
    path: '/fleet/matrix',
    tag,
    summary: 'List what runs where: pipelines by environments',
    query: z.strictObject(matrixQueryFields),
    result: matrixPageSchema,
    success: { 200: 'A page of rows.' },
  }),
  getFleetChoices: operation({
    id: 'getFleetChoices',
    method: 'get',
    path: '/fleet/choices',
    tag,
    summary: 'List the values that the fleet can be filtered by',
    result: fleetChoicesSchema,
    success: { 200: 'The values of the pipelines that you may see.' },
  }),
};
