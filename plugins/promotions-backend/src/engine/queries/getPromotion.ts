import { NotFoundError } from '@backstage/errors';
import {
  Decision,
  Freight,
  Promotion,
  PromotionDetails,
  Stage,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  APPROVAL_STEP,
  changesSinceRequest,
  decideStepApproval,
  decideTogether,
  continuesOnError,
  isRollbackPromotion,
  plannedWork,
  planToRun,
  releaseOutcome,
  stepApprovals,
  withoutSealedOutput,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  PipelineAccess,
  readSnapshotIfDeclared,
  EngineSnapshot,
  queryPipeline,
} from '../changePipeline';
import { withoutStatus } from '../lookup';
import { replacedBy } from './replacedBy';
import { pipelineName } from './getRun';
import { planOfMembers, withRunningPlan } from '../approvals/reviewedPlans';
import { needsConfirmation } from '../commands/promotions/confirmPlan';

/**
 * Returns a promotion with its steps, stage run and outcome.
 *
 * @throws NotFoundError
 */
export async function getPromotion(
  access: PipelineAccess,
  promotionId: string,
): Promise<Omit<PromotionDetails, 'permissions'>> {
  const { store } = access;
  const found = await store.getPromotion(promotionId);
  const pipeline =
    found && (await store.getPipeline(found.promotion.pipelineId));
  if (!found || !pipeline) {
    throw new NotFoundError(`Promotion ${promotionId} not found.`);
  }
  const { promotion, plan, steps } = found;
  const load = async (ids: string[]): Promise<Freight[]> =>
    (
      await Promise.all(ids.map(id => store.getFreight(pipeline.id, id)))
    ).flatMap(f => (f ? [withoutStatus(f)] : []));
  const followed = await store.readPromotionOutcomes(pipeline.id, [promotion]);
  const { run, rollback } = followed.get(promotion.id) ?? {};
  const asks = await stepApprovalsOf(access, promotion, steps);
  const passedOver = steps
    .filter(
      ({ index, state }) =>
        (state === 'Failed' || state === 'Errored') &&
        continuesOnError(plan.stage.promotion.steps[index]),
    )
    .map(({ id }) => id);
  const replaced = await replacedBy(access, found);
  const replaces = await load(replaced.freight);
  return {
    ...promotion,
    outcome: releaseOutcome({ promotion, run, rollback }),
    ...(asks.length > 0 && { asks }),
    steps: steps.map(withoutSealedOutput),
    ...(await newerPlan(access, promotion, plan.stage)),
    ...(passedOver.length > 0 && { passedOver }),
    pipeline: pipelineName(pipeline),
    ...(run && { run }),
    tasks: run ? await store.listTasks(run.id, { round: run.round }) : [],
    freightDetails: await load(promotion.freight),
    replaces,
    replacesValue: replaced.value,
    ...(await unrecordedRollback(access, promotion, replaces)),
  };
}

/** The delivery history also knows returns that the promotion did not record. */
async function unrecordedRollback(
  { store }: PipelineAccess,
  promotion: Promotion,
  replaces: Freight[],
): Promise<Pick<PromotionDetails, 'returnedFrom'>> {
  if (promotion.phase !== 'Succeeded' || isRollbackPromotion(promotion)) {
    return {};
  }
  const origins = await store.readRolledBackOrigins(promotion);
  const returnedFrom = replaces
    .filter(
      it => origins.includes(it.origin) && !promotion.freight.includes(it.id),
    )
    .map(({ id }) => id);
  return returnedFrom.length > 0 ? { returnedFrom } : {};
}

type NewerPlan = Partial<Pick<PromotionDetails, 'steps' | 'planChange'>>;

/** Describes the newer plan that a pending promotion would start with, if any. */
async function newerPlan(
  access: PipelineAccess,
  promotion: Promotion,
  requested: Stage,
): Promise<NewerPlan> {
  const found =
    promotion.phase === 'Pending' &&
    (await queryPipeline(
      access,
      promotion.pipelineId,
      snapshot => newerPlanIn(snapshot, promotion, requested, access.now()),
      { freight: promotion.freight, forDisplay: true },
    ));
  return found || {};
}

function newerPlanIn(
  snapshot: EngineSnapshot,
  promotion: Promotion,
  requested: Stage,
  now: Date,
): NewerPlan {
  const stage = snapshot.pipeline.stages.find(s => s.name === promotion.stage);
  if (!stage) {
    return {};
  }
  const { steps } = plannedWork(stage);
  if (needsConfirmation(snapshot, promotion, now)) {
    const plan = planOfMembers(snapshot, stage, promotion.freight);
    const changes = changesSinceRequest(snapshot, promotion, requested);
    return { steps, planChange: { plan, changes } };
  }
  const members = snapshot.freight.filter(f =>
    promotion.freight.includes(f.id),
  );
  const decision = decideTogether({ snapshot, stage, members, now });
  return planToRun(snapshot, stage, promotion, decision) === 'current'
    ? { steps }
    : {};
}

/** Returns the decisions of the promotion's running approval steps. */
async function stepApprovalsOf(
  access: PipelineAccess,
  promotion: Promotion,
  steps: StepRecord[],
): Promise<Decision[]> {
  const { id, pipelineId, phase } = promotion;
  const awaitsApproval = steps.some(
    ({ uses, state }) => uses === APPROVAL_STEP && state === 'Running',
  );
  const snapshot =
    awaitsApproval && phase === 'Running'
      ? await readSnapshotIfDeclared(access, pipelineId, { partial: true })
      : undefined;
  return snapshot
    ? Promise.all(
        stepApprovals(snapshot)
          .filter(({ work }) => work.id === id)
          .map(request => decideStepApproval(snapshot, request, access.now()))
          .map(request =>
            withRunningPlan(access.store, snapshot, promotion, request),
          ),
      )
    : [];
}
