import {
  Store,
  Engine,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import {
  BoardStage,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { ADA } from './actors';
import { until } from './until';

type PromotionRef = Pick<Promotion, 'id'>;

interface Parts {
  id: string;
  store: Store;
  engine: Engine;
}

/** Reads the state of the test's pipeline, or waits for it. */
export function engineQueries({ id, store, engine }: Parts) {
  const snapshot = async () => (await store.readSnapshot(id))!;
  const details = (promotion: PromotionRef) =>
    engine.getPromotion(promotion.id);
  const timeline = async () =>
    (await store.listTimeline(id, { limit: 100 })).items.reverse();

  return {
    snapshot,

    condition: async (type: string) =>
      (await snapshot()).conditions.find(found => found.type === type),

    /** Newest first. */
    promotions: async (stage?: string) =>
      (await store.listPromotions({ pipelineId: id, stage, limit: 50 })).items,

    /** The promotion with its steps, as the API returns it. */
    details,

    /** Oldest first. */
    timelineKinds: async () => (await timeline()).map(entry => entry.kind),

    /** Oldest first. */
    timelineEntries: async (kind: string) =>
      (await timeline()).filter(entry => entry.kind === kind),

    waitForEnd: async (promotion: PromotionRef) => {
      await until(
        async () =>
          (await store.getPromotion(promotion.id))?.promotion.finishedAt,
      );
      return details(promotion);
    },

    /** Waits for a running step with a matching message. */
    waitForMessage: (promotion: PromotionRef, message: RegExp) =>
      until(async () => {
        const found = await details(promotion);
        const matches = found.steps.some(
          step => step.state === 'Running' && message.test(step.message ?? ''),
        );
        return matches && found;
      }),
  };
}

/** The stages of the board, as Ada sees them. */
export async function boardStages({
  id,
  engine,
}: Omit<Parts, 'store'>): Promise<BoardStage[]> {
  const { stages } = await engine.board(
    id,
    { freightLimit: 10 },
    {
      stage: () => ({}) as never,
      createFreight: true,
      reject: true,
      refresh: true,
    },
    ADA,
  );
  return stages;
}
