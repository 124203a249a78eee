import { JsonValue } from '@backstage/types';
import { z } from 'zod';
import {
  Fields,
  flag,
  json,
  Schema,
  text,
  timestamp,
} from '../../model/fields';
import { jsonOf } from './metadata';
import { documentErrorFields } from './pipeline';
import { MAX_TEMPLATE_BYTES, MAX_TEMPLATE_VERSION } from './templateLimits';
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
  version: version.describe('For all components that `next` does not select.'),
  next: z
    .strictObject({
      version,
      entities: predicate.describe(
        'Filter predicate of the catalog; all entities if absent.',
      ),
      share: z
        .number()
        .min(0)
        .max(100)
        .optional()
        .describe('Percent of those entities. Default: 100.'),
    })
    .optional()
    .describe('Another version for some components.'),
  assign: predicate.describe(
    'Filter predicate of the components that get the template without an annotation; none if absent.',
  ),
};

/** Who gets which version of a template. @public */
export type TemplateRollout = Fields<typeof templateRolloutFields>;

/** @public */
export const templateRolloutSchema: Schema<TemplateRollout> = z.strictObject(
  templateRolloutFields,
);

/** @public */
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

/** @public */
export const templateVersionSchema: Schema<TemplateVersion> = z.object(
  templateVersionFields,
);

/** @public */
export const templateDifferenceFields = {
  path: text,
  before: text.optional().describe('Absent if it is added.'),
  after: text.optional().describe('Absent if it is removed.'),
};

/** One place at which a pipeline would change. @public */
export type TemplateDifference = Fields<typeof templateDifferenceFields>;

/** @public */
export const templateEffectFields = {
  entityRef: text,
  outcome: z.enum(['broken', 'removed', 'added', 'changed']),
  from: text.optional().describe('The template in use, as in `service@1`.'),
  to: text.optional(),
  differences: z
    .array(z.object(templateDifferenceFields))
    .describe('Empty, like `errors`, unless the caller may see all stages.'),
  errors: z.array(z.object(documentErrorFields)),
};

/** What a roll-out does to one component. @public */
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

/** What a roll-out would do. @public */
export type TemplatePreview = Fields<typeof templatePreviewFields>;

/** @public */
export const templatePreviewSchema: Schema<TemplatePreview> = z.object(
  templatePreviewFields,
);

/** @public */
export const templateSummaryFields = {
  name: text,
  versions: z
    .array(z.object({ ...templateVersionFields, components: count }))
    .describe('The oldest first, each with how many components run on it.'),
  rollout: templateRolloutSchema,
  rolloutSource: source,
  previous: templateRolloutSchema
    .optional()
    .describe('Set this again to take the last roll-out back.'),
  changedBy: text.optional(),
  changedAt: timestamp.optional(),
  rollingOut: flag,
  components: count,
  pending: count.describe('Components that the roll-out has not reached yet.'),
  broken: count,
  failures: z.array(effect).describe('The first 50 of the broken ones.'),
};

/** A template, and how far its roll-out is. @public */
export type TemplateSummary = Fields<typeof templateSummaryFields>;

/** @public */
export const templateListSchema: Schema<{ items: TemplateSummary[] }> =
  z.object({ items: z.array(z.object(templateSummaryFields)) });

/** @public */
export const templateAssignmentFields = { template: text, entities: json };

/** Which components get a template without an annotation. @public */
export type TemplateAssignment = Fields<typeof templateAssignmentFields>;

/** @public */
export const templateAssignmentsSchema: Schema<{
  items: TemplateAssignment[];
}> = z.object({ items: z.array(z.object(templateAssignmentFields)) });
