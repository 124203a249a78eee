import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import { withoutSealedOutput } from '@promotions/backstage-plugin-promotions-common/engine';
import { Store } from '../../database/Store';
import { Work } from '../../engine/work/work';

const MAX_PROMOTIONS = 200;
const MAX_PREVIOUS_PROMOTIONS = 10;

type OutputStore = Pick<Store, 'getPromotion' | 'listPromotions'>;

/** See `StepContext.earlierOutput`. */
export async function findEarlierOutput(
  store: OutputStore,
  { pipelineId, plan, freight }: Work,
  step: StepRecord,
): Promise<StepRecord['output']> {
  const { items } = await store.listPromotions({
    pipelineId,
    stage: plan.stage.name,
    phase: 'Succeeded',
    limit: MAX_PROMOTIONS,
  });
  const earlier = items.find(promotion =>
    freight.every(member => promotion.freight.includes(member)),
  );
  return earlier && readOutput(store, earlier.id, step);
}

/** See `StepContext.previousOutputs`. */
export async function listPreviousOutputs(
  store: OutputStore,
  { pipelineId, plan, ref }: Work,
  step: StepRecord,
): Promise<Array<Record<string, unknown>>> {
  const { items } = await store.listPromotions({
    pipelineId,
    stage: plan.stage.name,
    limit: MAX_PREVIOUS_PROMOTIONS,
  });
  const outputs = [];
  for (const { id, phase } of items.filter(it => it.id !== ref.id)) {
    const output = await readOutput(store, id, step);
    if (output) {
      outputs.push(output);
      if (phase === 'Succeeded') {
        break;
      }
    }
  }
  return outputs;
}

async function readOutput(
  store: OutputStore,
  promotionId: string,
  { id, uses }: StepRecord,
): Promise<StepRecord['output']> {
  const stored = await store.getPromotion(promotionId);
  const step = stored?.steps.find(it => it.id === id && it.uses === uses);
  return step && withoutSealedOutput(step).output;
}
