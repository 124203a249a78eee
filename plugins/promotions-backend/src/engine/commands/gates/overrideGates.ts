import { ConflictError, InputError } from '@backstage/errors';
import {
  formatDuration,
  FreightWithStatus,
  Override,
  OverrideRequest,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  createDecider,
  currentPlan,
  displayVersion,
  instantName,
  PipelineSnapshot,
  withPlan,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ulid } from 'ulid';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { withOverrides } from '../../../planner/pass/state/facts';
import { changePipeline } from '../../changePipeline';
import { PipelineEdit } from '../../planChange';
import { Actor } from '../../callers';
import {
  assertActive,
  assertNotExternal,
  assertRequested,
  findGate,
  findMembers,
  findPermittedStage,
  namedIn,
} from '../../lookup';
import {
  assertPlanUnchanged,
  AVAILABILITY,
} from '../../approvals/reviewedPlans';
import {
  assertNotDeclined,
  findPending,
  findOpenPromotion,
} from '../promotions/existingPromotion';
import { gateName } from './gateName';
import { PipelineAccess } from '../../PipelineAccess';
import { EngineSnapshot } from '../../administration/rules';

/**
 * Overrides gates and freezes for freight, or a set, in one stage. Each
 * override is bound to the current gate and plan.
 *
 * @throws InputError for an unknown stage, freight or gate, an availability
 * requirement, or an invalid reason or expiry
 * @throws ConflictError if the plan has changed since the caller reviewed it,
 * or the promotion is neither pending nor blocked from merging
 */
export async function overrideGates(
  access: PipelineAccess,
  pipelineId: string,
  request: OverrideRequest,
  actor: Actor,
): Promise<Override[]> {
  return changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      assertPlanUnchanged(snapshot, request);
      assertPending(snapshot, request);
      return withGatesOverridden(snapshot, {
        request,
        actor,
        now,
        maxDurationMs: access.configured.overrides.maxDurationMs,
      });
    },
    { freight: namedIn(request) },
  );
}

/** @throws ConflictError */
function assertPending(snapshot: EngineSnapshot, request: OverrideRequest) {
  const { stage, promotionId } = request;
  const freight = [request.freight, ...(request.with ?? [])];
  const open = findOpenPromotion(snapshot, { stage, freight });
  const isMergeBlocked =
    open?.id === promotionId && open?.progress?.mergeBlockers;
  if (!promotionId || isMergeBlocked) {
    return;
  }
  const pending = findPending(snapshot, promotionId);
  if (open?.id !== promotionId) {
    throw new ConflictError(
      `Promotion ${promotionId} is not pending for this version in ${stage}.`,
    );
  }
  assertNotDeclined(pending);
}

interface OverrideOptions {
  request: OverrideRequest;
  actor: Actor;
  now: Date;
  maxDurationMs: number;
  /** Name of the request field that lists the gates, for error messages. */
  field?: string;
}

/**
 * Like {@link overrideGates}, but returns the change for the caller to write.
 */
export function withGatesOverridden(
  snapshot: EngineSnapshot,
  options: OverrideOptions,
): PipelineEdit<Override[]> {
  const stage = findPermittedStage(
    snapshot,
    options.request.stage,
    options.actor,
  );
  assertNotExternal(stage);
  const members = findMembers(snapshot, stage, options.request);
  const together = members.length > 1 ? members.map(({ id }) => id) : undefined;
  return members.reduce<PipelineEdit<Override[]>>(
    ({ next, result }, freight) => {
      const own = overrideMember(
        next ?? snapshot,
        { stage, freight, together },
        options,
      );
      return { next: own.next ?? next, result: [...result, ...own.result] };
    },
    { result: [] },
  );
}

function overrideMember(
  snapshot: EngineSnapshot,
  member: { stage: Stage; freight: FreightWithStatus; together?: string[] },
  options: OverrideOptions,
): PipelineEdit<Override[]> {
  const { stage, freight, together } = member;
  const { request, actor, now, maxDurationMs, field = 'gates' } = options;
  const { promotionId } = request;
  const reason = request.reason.trim();
  if (reason === '') {
    throw new InputError(
      'reason: required. Explain why the requirements are overridden.',
    );
  }
  const expiresAt = expiryOf(request, maxDurationMs, now);
  const fingerprints = fingerprintsOf(snapshot, stage, request.gates, field);
  assertActive(snapshot);
  assertRequested(stage, freight);
  const at = now.toISOString();
  const plan = currentPlan(snapshot, stage, freight);
  const requested = [...fingerprints].map(([gate, fingerprint]): Override => ({
    id: ulid(now.getTime()),
    stage: stage.name,
    freight: freight.id,
    gate,
    fingerprint,
    plan: plan.digest,
    by: actor.ref,
    reason,
    at,
    expiresAt,
    ...(promotionId && { promotionId }),
  }));
  const result = requested.map(
    fresh =>
      snapshot.overrides.find(existing => isSame(existing, fresh)) ?? fresh,
  );
  const fresh = requested.filter(override => result.includes(override));
  if (fresh.length === 0) {
    return { result };
  }
  const gates = fresh.map(({ gate }) => gate);
  const names = gates.map(id => gateName(snapshot, stage.name, id));
  return {
    next: appendTimeline(withOverrides(withPlan(snapshot, plan), fresh), {
      at,
      kind: 'gate.overridden',
      actor: actor.ref,
      stage: stage.name,
      freight: freight.id,
      promotionId,
      message: `Overrode ${names.join(', ')} for ${displayVersion(
        freight,
      )} in ${stage.name}, ${
        promotionId ? 'for this promotion' : `until ${instantName(expiresAt)}`
      }. ${reason}`,
      data: {
        gates,
        overrides: fresh.map(({ id }) => id),
        reason,
        expiresAt,
        // The decision before the override, to record what was bypassed.
        decision: createDecider({ ...snapshot, together }, now)(stage, freight),
      },
    }),
    result,
  };
}

/** @throws InputError */
function fingerprintsOf(
  snapshot: PipelineSnapshot,
  stage: Stage,
  gates: string[],
  list: string,
): Map<string, string> {
  if (gates.length === 0) {
    throw new InputError(
      `${list}: must name at least one requirement or freeze.`,
    );
  }
  return new Map(
    gates.map((id, index) => {
      const field = `${list}[${index}]`;
      if (Object.hasOwn(AVAILABILITY, id)) {
        throw new InputError(
          `${field}: ${id} is a built-in requirement and cannot be overridden. ${AVAILABILITY[id]}`,
        );
      }
      const { accessProblem, fingerprint } = findGate(
        snapshot,
        stage,
        id,
        field,
      );
      if (accessProblem) {
        throw new InputError(
          `${field}: ${id} cannot be overridden. ${accessProblem.message}`,
        );
      }
      return [id, fingerprint];
    }),
  );
}

/** @throws InputError */
function expiryOf(
  { expiresAt, promotionId }: OverrideRequest,
  maxDurationMs: number,
  now: Date,
): string {
  const latest = promotionId ? now.getTime() + maxDurationMs : Infinity;
  const at = Math.min(Date.parse(expiresAt), latest);
  if (!(at > now.getTime())) {
    throw new InputError('expiresAt: must be a time in the future.');
  }
  if (at - now.getTime() > maxDurationMs) {
    throw new InputError(
      `expiresAt: is too far in the future. An override lasts at most ${formatDuration(
        maxDurationMs,
      )}.`,
    );
  }
  return new Date(at).toISOString();
}

function isSame(a: Override, b: Override): boolean {
  return (
    a.stage === b.stage &&
    a.freight === b.freight &&
    a.gate === b.gate &&
    a.fingerprint === b.fingerprint &&
    a.plan === b.plan &&
    a.by === b.by &&
    a.reason === b.reason &&
    a.expiresAt === b.expiresAt
  );
}
