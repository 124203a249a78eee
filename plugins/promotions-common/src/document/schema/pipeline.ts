import { z } from 'zod';
import { bundlesField } from './bundles';
import { nameField } from './fields';
import { stageSchema } from './stage';

/** The one version of the document that is understood. */
export const API_VERSION = 'promotions/v1alpha1';

/** More of them would not be looked at by a person, and cost every decision. @public */
export const MAX_STAGES = 250;

const originSchema = z
  .strictObject({
    name: nameField('Name of the origin, unique in the pipeline.'),
    subscriptions: z
      .array(
        z
          .record(z.string(), z.record(z.string(), z.unknown()))
          .meta({ minProperties: 1, maxProperties: 1 }),
      )
      .max(20)
      .describe(
        'Where to look for new versions. Each entry has the name of a freight source and its configuration. Without subscriptions, freight is pushed through the API.',
      )
      .optional(),
    creation: z
      .enum(['Automatic', 'Manual'])
      .describe(
        'Whether new versions become freight automatically (default) or manually.',
      )
      .optional(),
  })
  .describe('Where freight comes from.');

/**
 * The pipeline document, as people write it: what may be left out is left
 * out, and durations are text.
 *
 * @public
 */
export const pipelineDocumentSchema = z
  .strictObject({
    apiVersion: z
      .literal(API_VERSION)
      .describe('Version of the document format.'),
    kind: z.literal('Pipeline').describe('Kind of the document.'),
    metadata: z
      .strictObject({
        name: nameField('Name of the pipeline, unique for its entity.'),
        title: z.string().describe('Name for people.').optional(),
        description: z.string().describe('Description for people.').optional(),
      })
      .describe('Names and description of the pipeline.'),
    spec: z
      .strictObject({
        origins: z
          .array(originSchema)
          .max(50)
          .describe(
            'Where freight comes from. Default: a single origin, `default`.',
          )
          .optional(),
        stages: z
          .array(stageSchema)
          .min(1, { error: 'A pipeline needs at least one stage. Add one.' })
          .max(MAX_STAGES)
          .describe('The stages, in their usual order.'),
        tasks: bundlesField.optional(),
      })
      .describe('The pipeline.'),
  })
  .describe('A pipeline of Promotions for Backstage.');

/**
 * The pipeline document, as people write it.
 *
 * @public
 */
export type PipelineDocument = z.input<typeof pipelineDocumentSchema>;

/**
 * One stage of a pipeline document.
 *
 * @public
 */
export type StageDocument = PipelineDocument['spec']['stages'][number];

/**
 * A gate, as people write it.
 *
 * @public
 */
export type GateDocument = NonNullable<StageDocument['gates']>[number];

/**
 * A span of time, as people write it.
 *
 * @public
 */
export type TimeWindowDocument = NonNullable<
  NonNullable<GateDocument['window']>['allow']
>[number];
