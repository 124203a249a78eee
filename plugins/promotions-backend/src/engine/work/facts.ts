import { NotFoundError } from '@backstage/errors';
import { PromotionFacts } from '@promotions/backstage-plugin-promotions-common/internal';
import { Store, WorkFacts, WorkRef } from '../../database/Store';
import { Work } from './work';

/**
 * Reads the inputs of a promotion's or task's steps: the pipeline, the current
 * entity, the work's freight, and the freight of other origins that was in the
 * stage when the work began.
 *
 * @throws NotFoundError if the pipeline or the freight no longer exists
 */
export async function readFacts(
  store: Pick<Store, 'readWorkFacts'>,
  {
    pipelineId,
    plan,
    freight,
    begunAt,
    ...owners
  }: Pick<
    Work,
    'pipelineId' | 'plan' | 'freight' | 'begunAt' | 'promotion' | 'task'
  >,
): Promise<WorkFacts> {
  const facts = await store.readWorkFacts({
    pipelineId,
    stage: plan.stage.name,
    freight,
    at: begunAt,
    inputsOf: inputsOwner(owners),
  });
  if (!facts) {
    throw new NotFoundError(`Pipeline ${pipelineId} not found.`);
  }
  const found = new Set(facts.freight.map(({ id }) => id));
  const missing = freight.find(id => !found.has(id));
  if (missing) {
    throw new NotFoundError(`Version ${missing} not found.`);
  }
  // The stage may still have freight from an origin that it no longer requests.
  const origins = new Set(plan.stage.freight.map(({ origin }) => origin));
  return {
    ...facts,
    freight: facts.freight.filter(
      ({ id, origin }) => freight.includes(id) || origins.has(origin),
    ),
  };
}

/**
 * Returns the work whose pinned inputs apply. The first round of tasks belongs
 * to the release that was approved; a rerun sees the inputs of its own start.
 */
export function inputsOwner({
  promotion,
  task,
}: Pick<Work, 'promotion' | 'task'>): WorkRef | undefined {
  if (!task) {
    return promotion && { kind: 'promotion', id: promotion.id };
  }
  return task.round === 1 && task.promotionId !== undefined
    ? { kind: 'promotion', id: task.promotionId }
    : { kind: 'task', id: task.id };
}

/** Returns what steps see: the values from the start of their work. */
export function withPinnedInputs({
  pinned,
  mayHaveOpenRequests,
  ...current
}: WorkFacts): PromotionFacts {
  return {
    ...current,
    ...pinned,
    freight: current.freight.map(
      freight => pinned?.freight.find(({ id }) => id === freight.id) ?? freight,
    ),
  };
}
