import { JsonValue } from '@backstage/types';
import { z } from 'zod';
import {
  documentErrorFields,
  TemplateAssignment,
  templateAssignmentFields,
  templateDifferenceFields,
  TemplateRollout,
} from '../../model';
import { Fields, flag, Schema, text, timestamp } from '../../model/fields';
import { jsonOf } from './metadata';
import {
  MAX_TEMPLATE_BYTES,
  MAX_TEMPLATE_VERSION,
} from '../../document/templates/limits';
import { apiLimits } from './text';

const version = z.int().min(1).max(MAX_TEMPLATE_VERSION);
const count = z.number();
const source = z.enum(['configuration', 'database']);
const predicate = jsonOf<JsonValue>({
  bytes: apiLimits.predicateBytes,
  depth: apiLimits.metadataDepth,
}).optional();

/** @public */
export const templateRolloutFields = {
  version: version.describe(
    'Version for all components that `next` does not select.',
  ),
  next: z
    .strictObject({
      version,
      entities: predicate.describe(
        'Catalog filter predicate. Defaults to all entities.',
      ),
      share: z
        .number()
        .min(0)
        .max(100)
        .optional()
        .describe('Percentage of those entities. Defaults to 100.'),
    })
    .optional()
    .describe('A different version for a subset of the components.'),
  assign: predicate.describe(
    'Filter predicate that selects components to get the template without an annotation. Defaults to none.',
  ),
};

export const templateRolloutSchema: Schema<TemplateRollout> = z.strictObject(
  templateRolloutFields,
);

export const publishTemplateSchema = z.strictObject({
  document: text
    .min(1)
    .max(MAX_TEMPLATE_BYTES)
    .describe('A `PipelineTemplate`, as YAML.'),
});

/** @public */
export const templateVersionFields = {
  name: text,
  version,
  description: text.optional(),
  document: text,
  source,
  publishedBy: text.optional(),
  publishedAt: timestamp.optional(),
};

/** One version of a template. @public */
export type TemplateVersion = Fields<typeof templateVersionFields>;

export const templateVersionSchema: Schema<TemplateVersion> = z.object(
  templateVersionFields,
);

/** @public */
export const templateEffectFields = {
  entityRef: text,
  outcome: z.enum(['broken', 'removed', 'added', 'changed']),
  from: text.optional().describe('The template in use, such as `service@1`.'),
  to: text.optional(),
  differences: z
    .array(z.object(templateDifferenceFields))
    .describe(
      'This and `errors` are empty unless the caller can read all stages.',
    ),
  errors: z.array(z.object(documentErrorFields)),
};

/**
 * The effect of a rollout on one component.
 *
 * @public
 */
export type TemplateEffect = Fields<typeof templateEffectFields>;

const effect: Schema<TemplateEffect> = z.object(templateEffectFields);

/** @public */
export const templatePreviewFields = {
  counts: z.object({
    broken: count,
    removed: count,
    added: count,
    changed: count,
    unchanged: count,
  }),
  effects: z.array(effect).describe('The first 50 of each outcome.'),
};

/**
 * The effects that a rollout would have.
 *
 * @public
 */
export type TemplatePreview = Fields<typeof templatePreviewFields>;

export const templatePreviewSchema: Schema<TemplatePreview> = z.object(
  templatePreviewFields,
);

/** @public */
export const templateSummaryFields = {
  name: text,
  versions: z
    .array(z.object({ ...templateVersionFields, components: count }))
    .describe('Oldest first, each with the number of components that use it.'),
  rollout: templateRolloutSchema,
  rolloutSource: source,
  previous: templateRolloutSchema
    .optional()
    .describe('The previous rollout. Set it again to revert the last one.'),
  changedBy: text.optional(),
  changedAt: timestamp.optional(),
  rollingOut: flag,
  components: count,
  pending: count.describe(
    'Number of components that the rollout has not reached yet.',
  ),
  broken: count,
  failures: z.array(effect).describe('The first 50 broken components.'),
};

/**
 * A template and the progress of its rollout.
 *
 * @public
 */
export type TemplateSummary = Fields<typeof templateSummaryFields>;

export const templateListSchema: Schema<{ items: TemplateSummary[] }> =
  z.object({ items: z.array(z.object(templateSummaryFields)) });

export const templateAssignmentsSchema: Schema<{
  items: TemplateAssignment[];
  generatedFor?: string[];
}> = z.object({
  items: z.array(z.object(templateAssignmentFields)),
  generatedFor: z
    .array(z.string())
    .optional()
    .describe('The entities whose pipelines are generated from annotations.'),
});
