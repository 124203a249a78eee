import { z } from 'zod';
import {
  Fields,
  jsonObject,
  Schema,
  text,
  timestamp,
} from '../../model/fields';

/** @public */
export const engineHealthFields = {
  status: z.enum(['ok', 'behind', 'misconfigured', 'down']),
  at: timestamp,
  version: z
    .string()
    .optional()
    .describe('The version of the replica that responded.'),
  commit: z.string().optional().describe('The commit that it was built from.'),
  automationPaused: z
    .boolean()
    .optional()
    .describe('True if the configuration pauses all automation.'),
  catalog: z
    .object({
      status: z.enum(['ok', 'unavailable']),
      since: timestamp.optional().describe('The start of the outage.'),
    })
    .optional()
    .describe(
      'Whether the replica that responded can read the catalog. Does not affect `status`.',
    ),
  invalidRules: z
    .number()
    .optional()
    .describe(
      'The number of mistakes in rules that block promotions. If there are any, `status` is `misconfigured`.',
    ),
  readOnlyPipelines: z
    .number()
    .optional()
    .describe(
      'The number of pipelines that push where their grants only let them read. Absent if there are none. Does not affect `status`.',
    ),
  cutStreams: z
    .number()
    .optional()
    .describe(
      'The number of Argo CD instances and clusters whose event streams to this replica are cut repeatedly. Absent if there are none. Does not affect `status`.',
    ),
  queues: z
    .array(
      z.object({
        name: z.enum(['passes', 'work', 'outbox', 'events']),
        waiting: z.number(),
        lagMs: z.number().describe('Milliseconds.'),
      }),
    )
    .describe(
      'The length of each queue, and how long its oldest item has waited.',
    ),
  failingPipelines: z
    .number()
    .optional()
    .describe(
      'The number of pipelines whose last pass has failed. Absent if there are none.',
    ),
  asked: z
    .object({ senders: z.number(), failing: z.number() })
    .optional()
    .describe(
      'Senders whose controllers are polled for deployments. Absent if there are none.',
    ),
};

/**
 * The health and backlog of the engine.
 *
 * @public
 */
export type EngineHealth = Fields<typeof engineHealthFields>;

export const engineHealthSchema: Schema<EngineHealth> =
  z.object(engineHealthFields);

export const archivedKindSchema = z.enum([
  'promotion',
  'run',
  'timeline',
  'transition',
  'event',
  'stay',
  'approval',
]);

/** @public */
export const archivedRecordFields = {
  id: text,
  kind: archivedKindSchema,
  stage: text.optional(),
  at: timestamp,
  record: jsonObject,
};

/**
 * An archived history record, with its original content.
 *
 * @public
 */
export type ArchivedRecord = Fields<typeof archivedRecordFields>;

export const archivedRecordSchema: Schema<ArchivedRecord> =
  z.object(archivedRecordFields);
