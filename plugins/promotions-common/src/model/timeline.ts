import { z } from 'zod';
import { Fields, jsonObject, Schema, text, timestamp } from './fields';

/** @public */
export const timelineEntryFields = {
  id: text.describe('A ULID, which sorts by time.'),
  at: timestamp,
  kind: text.describe(
    'Such as `freight.created`, `promotion.started`, `stage.verified`.',
  ),
  actor: text.describe(
    'Entity ref, `policy:<name>`, `sender:<name>` or `promotions`.',
  ),
  stage: text.optional(),
  freight: text.optional(),
  promotionId: text.optional(),
  message: text.describe('Human-readable description.'),
  data: jsonObject.optional(),
};

/**
 * One change in a pipeline, with its actor and reason.
 *
 * @public
 */
export type TimelineEntry = Fields<typeof timelineEntryFields>;

export const timelineEntrySchema: Schema<TimelineEntry> =
  z.object(timelineEntryFields);
