import type { TimelineKind } from '@promotions/backstage-plugin-promotions-common/engine';

/**
 * The events service topic on which pipeline changes are published.
 *
 * @public
 */
export const PROMOTIONS_TOPIC = 'promotions';

/**
 * The payload of a change event. It contains only identifiers: fetch the
 * details from the API, where permissions apply.
 *
 * Delivery is at least once, so subscribers must deduplicate by `id` or be
 * idempotent. Events of one pipeline are published in order, as far as the
 * events backend preserves it.
 *
 * @public
 */
export interface PromotionsEventPayload {
  /** ID of the timeline entry. Stable across redeliveries. */
  id: string;
  pipelineId: string;
  /** The entity that the pipeline belongs to. */
  entityRef: string;
  /**
   * The timeline entry's kind, such as `promotion.succeeded` or
   * `stage.verified`.
   */
  kind: string;
  /** ISO 8601 */
  at: string;
  /** Entity ref, `policy:<name>`, `sender:<name>` or `promotions`. */
  actor: string;
  stage?: string;
  /** ID of the freight. */
  freight?: string;
  promotionId?: string;
}

/**
 * A change event whose `kind` is a union of the known kinds, so that a
 * misspelled kind does not compile. Later versions can add kinds.
 *
 * @public
 */
export interface PromotionsEvent extends PromotionsEventPayload {
  kind: TimelineKind;
}
