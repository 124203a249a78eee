import { EventsService } from '@backstage/plugin-events-node';
import {
  PROMOTIONS_TOPIC,
  PromotionsEvent,
} from '@promotions/backstage-plugin-promotions-node';
import { TimelineMessage } from '../../database/types/outboxMessages';

/**
 * Publishes a timeline entry. Includes only IDs and kinds, since subscribers
 * may not be allowed to read the rest.
 */
export async function publishChange(
  events: Pick<EventsService, 'publish'>,
  pipeline: { id: string; entityRef: string },
  entry: TimelineMessage,
): Promise<void> {
  const eventPayload: PromotionsEvent = {
    id: entry.id,
    pipelineId: pipeline.id,
    entityRef: pipeline.entityRef,
    kind: entry.kind,
    at: entry.at,
    actor: entry.actor,
    ...(entry.stage !== undefined && { stage: entry.stage }),
    ...(entry.freight !== undefined && { freight: entry.freight }),
    ...(entry.promotionId !== undefined && { promotionId: entry.promotionId }),
  };
  await events.publish({ topic: PROMOTIONS_TOPIC, eventPayload });
}

/**
 * Publishes the event that a step requested, with an ID for deduplication. The
 * event bus drops `metadata` between processes, so a step can request the ID in
 * the payload. It is not added by default, as a subscriber may reject unknown
 * keys.
 */
export async function publishByStep(
  events: Pick<EventsService, 'publish'>,
  pipeline: { id: string; entityRef: string },
  { id, kind, data }: TimelineMessage,
): Promise<void> {
  if (kind !== 'step.published' || !data?.topic || !data.payload) {
    return;
  }
  await events.publish({
    topic: data.topic,
    eventPayload: {
      ...JSON.parse(data.payload),
      ...(data.idKey && { [data.idKey]: id }),
    },
    metadata: {
      id,
      'promotions-pipeline': pipeline.id,
      'promotions-entity': pipeline.entityRef,
    },
  });
}
