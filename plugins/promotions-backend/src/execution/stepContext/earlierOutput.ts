import {
  Stage,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  hasPassed,
  withoutSealedOutput,
  isControlFlow,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Store } from '../../database/Store';
import { Work } from '../../engine/work/work';

const MAX_PROMOTIONS = 200;
const MAX_PREVIOUS_PROMOTIONS = 10;

type OutputStore = Pick<
  Store,
  'getPromotion' | 'listPromotions' | 'listRuns' | 'readSnapshot'
>;

/** See `StepContext.earlierOutput`. */
export async function findEarlierOutput(
  store: OutputStore,
  work: Work,
  step: StepRecord,
): Promise<StepRecord['output']> {
  const [earlier] = await listSuccesses(store, work, work.plan.stage.name);
  return earlier && readOutput(store, earlier.id, step);
}

/** See `StepContext.upstreamOutputs`. */
export async function listUpstreamOutputs(
  store: OutputStore,
  work: Work,
  step: StepRecord,
) {
  const { name } = work.plan.stage;
  const upstreams = await listTestingStages(store, work);
  const all = upstreams.length > 0 ? await listSuccesses(store, work) : [];
  const latest = all
    .filter(
      ({ stage, finishedAt = '' }) =>
        stage === name ||
        upstreams.some(
          it =>
            it.name === stage && finishedAt <= (it.testedUntil ?? finishedAt),
        ),
    )
    .filter(
      (it, n, list) => list.findIndex(({ stage }) => stage === it.stage) === n,
    );
  const outputs = [];
  for (const { id, stage } of latest) {
    const { steps = [] } = (await store.getPromotion(id)) ?? {};
    for (const other of steps.filter(it => it.uses === step.uses)) {
      const { output } = withoutSealedOutput(other);
      if (output) {
        const isSameStep = other.id === step.id;
        outputs.push({ isUpstream: stage !== name, isSameStep, output });
      }
    }
  }
  return outputs;
}

/**
 * Lists the upstream stages that have verified the freight, or all of them if none has.
 * A stage has `testedUntil` if it has deployed the freight again, and has not verified that.
 */
async function listTestingStages(
  store: OutputStore,
  { pipelineId, plan, freight: ids }: Work,
): Promise<Array<{ name: string; testedUntil?: string }>> {
  const snapshot =
    plan.stage.freight.some(it => it.sources.stages.length > 0) &&
    (await store.readSnapshot(pipelineId, { partial: true, freight: ids }));
  if (!snapshot) {
    return [];
  }
  // A control-flow stage has no promotions, so the stages before it stand for it.
  const listBefore = ({ freight }: Pick<Stage, 'freight'>): string[] =>
    snapshot.pipeline.stages
      .filter(({ name }) =>
        freight.some(it => it.sources.stages.includes(name)),
      )
      .flatMap(it => (isControlFlow(it) ? listBefore(it) : it.name));
  const all = listBefore(plan.stage);
  const { verifiedIn = {} } =
    snapshot.freight.find(it => it.id === ids[0])?.status ?? {};
  const verified = [];
  for (const name of all.filter(it => Object.hasOwn(verifiedIn, it))) {
    const query = { stage: name, freight: ids[0], limit: 1 };
    const [run] = (await store.listRuns(pipelineId, query)).items;
    const isTested = !run || hasPassed(run.verification);
    verified.push({
      name,
      testedUntil: isTested ? undefined : verifiedIn[name].verifiedAt,
    });
  }
  return verified.length > 0 ? verified : all.map(name => ({ name }));
}

/** Lists the successful promotions of the work's freight, newest first. */
async function listSuccesses(
  store: OutputStore,
  { pipelineId, freight }: Work,
  stage?: string,
) {
  const { items } = await store.listPromotions({
    pipelineId,
    stage,
    freight: freight[0],
    phase: 'Succeeded',
    limit: MAX_PROMOTIONS,
  });
  return items.filter(it => freight.every(id => it.freight.includes(id)));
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
