import { ConflictError } from '@backstage/errors';
import {
  CreatePromotionRequest,
  CreatePromotionResponse,
  Decision,
  FreightWithStatus,
  Promotion,
  PromotionRefusedError,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  decideTogether,
  displayVersion,
  isRetryable,
  mayNotEnter,
  memberDecisions,
  memberName,
  needsOverride,
  newPromotion,
  warningsToForce,
  promotionName,
  promotionSteps,
  appendTimeline,
  withNewPromotions,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { ulid } from 'ulid';
import {
  changePipeline,
  EngineSnapshot,
  PipelineAccess,
} from '../../changePipeline';
import { Change } from '../../planChange';
import { Actor } from '../../callers';
import {
  assertActive,
  assertHasSteps,
  findFreight,
  findMembers,
  findPermittedStage,
  namedIn,
} from '../../lookup';
import { withOutcomes } from '../../queries/outcomes';
import { breakGlass } from './breakGlass';
import { confirmPlan } from './confirmPlan';
import { withEffect } from './effect';
import {
  assertNonePending,
  openPromotion,
  promotionOfId,
  promotionOfKey,
} from './existingPromotion';
import { assertStageUnchanged, fulfillingPromotionId } from '../preconditions';
import { holdAfter } from '../holds/holds';
import { asRetry, assertRetryable, rollbackOfRetry } from './retries';
import { renewRequest } from './renewRequest';
import { assertSameIntent, rollbackIntent } from './rollbackIntent';

/**
 * Requests the promotion of freight to a stage. The same rules apply to every
 * caller.
 *
 * @throws PromotionRefusedError if the verdict is not Eligible, unless `request`
 * or `requestOverride` applies
 * @throws InputError for an unknown stage or freight
 * @throws ConflictError if the idempotency key was used for a different
 * request, the stage does not run the freight to be replaced, or the pipeline
 * is archived
 */
export function createPromotion(
  access: PipelineAccess,
  pipelineId: string,
  request: CreatePromotionRequest,
  actor: Actor,
  callerKey?: string,
): Promise<CreatePromotionResponse> {
  return submitPromotion(access, pipelineId, { request, actor, callerKey });
}

interface Submission {
  request: CreatePromotionRequest;
  actor: Actor;
  callerKey?: string;
  /** For a retry, the promotion that is retried. */
  failed?: Promotion;
}

/** Decides a request for a promotion or retry, and stores the result. */
export async function submitPromotion(
  access: PipelineAccess,
  pipelineId: string,
  submission: Submission,
): Promise<CreatePromotionResponse> {
  const decideOn = (before: EngineSnapshot, now: Date) =>
    decidePromotion(access, before, submission, now);
  const { request, failed } = submission;
  // The setup does not block a rollback, so do not delay one.
  const isRollback = request.rollback || failed?.rollback;
  const response = await changePipeline(access, pipelineId, decideOn, {
    freight: namedIn(request),
    dryRun: request.dryRun,
    recheckSetup: isRollback ? undefined : request.stage,
  }).catch(error => {
    if (error instanceof PromotionRefusedError) {
      count(access, error.decision);
    }
    throw error;
  });
  count(access, response.decision);
  // It may have started in the same transaction.
  const started =
    response.promotion &&
    (await access.store.getPromotion(response.promotion.id));
  if (!started) {
    return response;
  }
  const [promotion] = await withOutcomes(access.store, pipelineId, [
    started.promotion,
  ]);
  return { ...response, promotion };
}

/** Computes the change that a request causes, without storing it. */
export async function decidePromotion(
  access: PipelineAccess,
  before: EngineSnapshot,
  { request, actor, callerKey, failed }: Submission,
  now: Date,
): Promise<Change<CreatePromotionResponse>> {
  // Scope the key to the caller, so that callers cannot collide.
  const idempotencyKey =
    callerKey && !request.dryRun ? `${actor.ref} ${callerKey}` : undefined;
  const stage = findPermittedStage(before, request.stage, actor);
  const members = findMembers(before, stage, request);
  assertHasSteps(stage);
  const target = {
    stage: stage.name,
    freight: members.map(({ id }) => id),
    retryOf: failed?.id,
  };
  const doneBy = fulfillingPromotionId(before, members, request);
  const repeated =
    (await promotionOfKey(access, before, target, idempotencyKey)) ??
    (await promotionOfId(access, doneBy)) ??
    (failed && (await access.store.findRetry(failed.id)));
  const existing = repeated ?? openPromotion(before, target);
  // A promotion that is still open would be its own `existing`.
  if (failed && !(existing && isRetryable(failed))) {
    assertRetryable(before, failed);
  }
  const promotionId = existing?.id ?? ulid(now.getTime());
  // A repeated request does not create its overrides again.
  const overridden = repeated
    ? before
    : breakGlass(access, before, { request, actor, now, promotionId });
  const renewal =
    existing && !repeated
      ? renewRequest(overridden, existing, { actor, now, request })
      : undefined;
  const snapshot = renewal?.next ?? overridden;
  const decision = decideTogether({
    snapshot,
    stage,
    members,
    // A member may be running in another user's promotion.
    requestedBy: existing ? undefined : actor.ref,
    now,
    actor: actor.ref,
  });
  const steps = promotionSteps(stage).map(step => ({
    id: step.id,
    uses: step.uses,
    name: step.name,
    target: step.target,
  }));
  const decided = { decision, steps };
  const isChanged = existing?.phase === 'Pending' && snapshot !== before;
  const mustProceed =
    !existing ||
    (isChanged && (overridden !== before || renewal?.isConfirmation));
  const act = async (): Promise<Change<CreatePromotionResponse>> => {
    if (!existing) {
      assertActive(snapshot);
      assertNonePending(snapshot, stage.name, members);
      const named = findFreight(snapshot, request.freight);
      assertStageUnchanged(snapshot, named, members, request);
    } else if (renewal?.refusal) {
      throw new ConflictError(renewal.refusal);
    } else if (!repeated) {
      assertSameIntent(snapshot, members, request, existing);
    }
    if (mustProceed && !needsOverride(decision)) {
      assertAccepted(members, decision, request);
    }
    if (existing) {
      const next = isChanged ? snapshot : before;
      const { plan } = request;
      return {
        next: repeated
          ? next
          : confirmPlan(next, existing.id, { stage, plan, actor, now }),
        result: { outcome: 'existing', promotion: existing, ...decided },
      };
    }
    return create(access, {
      id: promotionId,
      snapshot,
      stage,
      members,
      ...decided,
      request,
      actor,
      idempotencyKey,
      failed,
      now,
    });
  };
  // Only the pass determines whether the promotion requests an override. An
  // override that leaves the promotion blocked is refused, not recorded.
  const assertResponse = ({ overriders }: CreatePromotionResponse) => {
    if (
      mustProceed &&
      !(overriders && request.requestOverride && !request.override)
    ) {
      assertAccepted(members, decision, request);
    }
  };
  return withEffect(act, { before, request, decided, now, assertResponse });
}

function count({ telemetry }: PipelineAccess, { verdict }: Decision): void {
  telemetry?.count('decisions', { verdict });
}

async function create(
  access: PipelineAccess,
  options: {
    id: string;
    snapshot: EngineSnapshot;
    stage: Stage;
    members: FreightWithStatus[];
    decision: Decision;
    steps: CreatePromotionResponse['steps'];
    request: CreatePromotionRequest;
    actor: Actor;
    idempotencyKey?: string;
    failed?: Promotion;
    now: Date;
  },
): Promise<Change<CreatePromotionResponse>> {
  const { snapshot, stage, members, decision, actor, failed, now } = options;
  const [freight, ...others] = members;
  const rollback = failed
    ? rollbackOfRetry(failed)
    : rollbackIntent(snapshot, members, options.request);
  if (
    options.request.rollback ||
    rollback?.from.length ||
    (rollback && options.request.mark === false)
  ) {
    assertForced(decision, options.request);
  }
  const fresh = newPromotion({
    id: options.id,
    pipelineId: snapshot.pipelineId,
    stage,
    freight,
    with: others,
    current: snapshot.current,
    decision,
    trigger: actor.kind,
    requestedBy: actor.ref,
    reason: options.request.reason,
    rollback,
    now,
  });
  const created = failed
    ? await asRetry(access, snapshot, fresh, failed, now)
    : fresh;
  const after = withNewPromotions(snapshot, [
    { ...created, idempotencyKey: options.idempotencyKey },
  ]);
  const { reason } = options.request;
  const withEntry = appendTimeline(after, {
    at: now.toISOString(),
    kind: 'promotion.created',
    actor: actor.ref,
    stage: stage.name,
    freight: freight.id,
    promotionId: created.promotion.id,
    message: `The ${promotionName(snapshot, created.promotion)} was ${
      failed ? 'retried' : 'requested'
    }.${
      decision.verdict === 'Eligible'
        ? ''
        : ' It starts once all requirements are met.'
    }`,
    data: {
      reason,
      decision,
      rollback: created.promotion.rollback,
      retryOf: failed?.id,
    },
  });
  return {
    next: members.reduce(
      (next, member) =>
        holdAfter(next, stage, member, created.promotion, actor, now),
      withEntry,
    ),
    result: {
      outcome: 'created',
      promotion: created.promotion,
      decision,
      steps: options.steps,
    },
  };
}

/** @throws PromotionRefusedError */
function assertForced(
  decision: Decision,
  { force }: CreatePromotionRequest,
): void {
  const [warning] = force ? [] : warningsToForce(decision, 'rollBack');
  if (warning) {
    throw new PromotionRefusedError(
      `The version was removed at source. ${warning.message} To roll back to it anyway, set force to true.`,
      decision,
    );
  }
}

/**
 * With `request`, a promotion may wait for time or approvals. Otherwise it must
 * be eligible.
 *
 * @throws PromotionRefusedError
 */
function assertAccepted(
  members: FreightWithStatus[],
  decision: Decision,
  { request }: CreatePromotionRequest,
): void {
  const { verdict } = decision;
  if (verdict !== 'Eligible' && !(request === true && verdict === 'Waiting')) {
    const nameOf = members.length > 1 ? memberName : displayVersion;
    const reasons = members.flatMap(member =>
      memberDecisions(decision)
        .filter(own => own.freight === member.id && own.verdict !== 'Eligible')
        .map(own => mayNotEnter(nameOf(member), own)),
    );
    throw new PromotionRefusedError(reasons.join(' '), decision);
  }
}
