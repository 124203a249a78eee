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
  continuesOnError,
  isRollbackPromotion,
  releaseOutcome,
  stepApprovals,
  withoutSealedOutput,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { assessRequest } from '../../planner/pass/requests';
import { plannedWork } from '../../planner/pass/promotions';
import { readSnapshotIfDeclared, queryPipeline } from '../changePipeline';
import { withoutStatus } from '../lookup';
import { replacedBy } from './replacedBy';
import { pipelineName } from './getRun';
import { planOfMembers, withRunningPlan } from '../approvals/reviewedPlans';
import { PipelineAccess } from '../PipelineAccess';
import { EngineSnapshot } from '../administration/rules';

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
    ...(await pendingFields(access, promotion, plan.stage)),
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

/**
 * Returns the freight that a promotion has in effect rolled back, according to
 * the delivery history, although it was not requested as a rollback.
 */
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

type PendingFields = Partial<
  Pick<PromotionDetails, 'steps' | 'planChange' | 'request' | 'message'>
>;

/** Returns the current state of a pending promotion, and its newer plan, if any. */
async function pendingFields(
  access: PipelineAccess,
  promotion: Promotion,
  requested: Stage,
): Promise<PendingFields> {
  const found =
    promotion.phase === 'Pending' &&
    (await queryPipeline(
      access,
      promotion.pipelineId,
      snapshot => pendingFieldsIn(snapshot, promotion, requested, access.now()),
      { freight: promotion.freight, forDisplay: true },
    ));
  return found || {};
}

function pendingFieldsIn(
  snapshot: EngineSnapshot,
  promotion: Promotion,
  requested: Stage,
  now: Date,
): PendingFields {
  const stage = snapshot.pipeline.stages.find(s => s.name === promotion.stage);
  if (!stage) {
    return {};
  }
  const { steps } = plannedWork(stage);
  const {
    request,
    message,
    plan: toRun,
  } = assessRequest(snapshot, promotion, now);
  if (request.outdatedBy === 'plan') {
    const plan = planOfMembers(snapshot, stage, promotion.freight);
    const changes = changesSinceRequest(snapshot, promotion, requested);
    return { request, message, steps, planChange: { plan, changes } };
  }
  return { request, message, ...(toRun === 'current' && { steps }) };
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
