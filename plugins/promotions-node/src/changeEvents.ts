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
  kind:
    | 'condition.reported'
    | 'document.broken'
    | 'document.changed'
    | 'document.mended'
    | 'document.moved'
    | 'event.ignored'
    | 'forge.reported'
    | 'forge.unreported'
    | 'freeze.changed'
    | 'freeze.ended'
    | 'freeze.set'
    | 'freight.cleared'
    | 'freight.clearingWithdrawn'
    | 'freight.created'
    | 'freight.rejected'
    | 'freight.rejectionLifted'
    | 'freight.restored'
    | 'freight.retracted'
    | 'freight.updated'
    | 'freight.withdrawn'
    | 'gate.approvalWithdrawn'
    | 'gate.approved'
    | 'gate.approverDenied'
    | 'gate.overridden'
    | 'gate.overrideRevoked'
    | 'gate.rejected'
    | 'hold.lifted'
    | 'hold.set'
    | 'origin.noted'
    | 'origin.retired'
    | 'pipeline.archived'
    | 'pipeline.confirmed'
    | 'pipeline.continued'
    | 'pipeline.restored'
    | 'pipeline.unconfirmed'
    | 'policy.changed'
    | 'policy.ended'
    | 'policy.set'
    | 'promotion.abortRequested'
    | 'promotion.aborted'
    | 'promotion.confirmed'
    | 'promotion.created'
    | 'promotion.declined'
    | 'promotion.errored'
    | 'promotion.failed'
    | 'promotion.planChanged'
    | 'promotion.started'
    | 'promotion.succeeded'
    | 'rollback.refused'
    | 'rollout.advanced'
    | 'run.aborted'
    | 'run.rerun'
    | 'stage.adopted'
    | 'stage.changedOutside'
    | 'stage.failed'
    | 'stage.madeExternal'
    | 'stage.passed'
    | 'stage.released'
    | 'stage.renamed'
    | 'stage.revertedOutside'
    | 'stage.verified'
    | 'stage.warned'
    | 'step.notified'
    | 'step.published'
    | 'target.drifted'
    | 'target.reported'
    | 'task.failed';
}
