import { NotFoundError } from '@backstage/errors';
import { PromotionFacts } from '@promotions/backstage-plugin-promotions-common/engine';
import { Store, WorkFacts, WorkRef } from '../../database/Store';
import { Work } from './work';

/**
 * What the steps of a promotion or task are told about: its pipeline, the
 * entity as it is now, the freight that it is about, and what the stage kept of
 * other origins when the work began, whatever has entered it since.
 *
 * @throws NotFoundError when the pipeline or the freight is gone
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
    throw new NotFoundError(`There is no pipeline ${pipelineId}.`);
  }
  const found = new Set(facts.freight.map(({ id }) => id));
  const gone = freight.find(id => !found.has(id));
  if (gone) {
    throw new NotFoundError(`There is no freight ${gone}.`);
  }
  // An origin that the stage asked for once may have left something there.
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
