import {
  assessAvailability,
  isArtifactWait,
  suggestFreight,
  findHold,
  whyNotAutomatic,
  findPolicyObstacle,
  isSuspect,
  nextTogether,
  decideTogether,
  memberDecisions,
  snapshotIndex,
  isRequestOf,
  requireAllFreight,
  requireNewerFreight,
  isVerifiedIn,
  isControlFlow,
  type PipelineSnapshot,
  policyActor,
  own,
  isOnlyBaseline,
  isSetupProblem,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  compareFreight,
  Decision,
  FreightRequest,
  FreightWithStatus,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { PassContext } from './context';
import { hasGate } from './gates';

/** Freight whose decision for a stage can trigger an action. */
export interface Watched {
  stage: Stage;
  freight: FreightWithStatus;
  decision: Decision;
  /** It is next to be promoted, so approvals are requested for it. */
  next: boolean;
  /** It is next or is suggested to users, so its checks run. */
  checked: boolean;
}

/**
 * Maximum number of unrequested freight per origin and stage for which
 * approvals are requested and checks run.
 */
const MAX_NEXT = 20;

/**
 * Returns the decisions to watch: pending promotions, policy candidates,
 * freight that could pass a control-flow stage, and the suggested freight of
 * stages with check gates.
 */
export function watchedDecisions(context: PassContext): Watched[] {
  const { stages } = context.snapshot.pipeline;
  return stages
    .filter(it => !it.external)
    .flatMap(stage => {
      const pending = watchPending(context, stage);
      const watchedIds = new Set(pending.map(({ freight }) => freight.id));
      const moving =
        stage.promotion.together && !isControlFlow(stage)
          ? watchNextSet(context, stage, watchedIds)
          : stage.freight.flatMap(request =>
              watchMoving(context, stage, request, watchedIds),
            );
      return [...pending, ...withSuggested(context, stage, pending, moving)];
    });
}

export function stagesAwaitingSetup(watched: readonly Watched[]): Stage[] {
  const blocked = watched.filter(
    ({ next, decision }) => next && decision.requirements.some(isSetupProblem),
  );
  return [...new Set(blocked.map(({ stage }) => stage))];
}

function watchPending(context: PassContext, stage: Stage): Watched[] {
  if (isControlFlow(stage)) {
    return [];
  }
  const index = snapshotIndex(context.snapshot);
  return index
    .promotions(stage.name)
    .filter(({ phase }) => phase === 'Pending')
    .flatMap(({ freight, requestedBy }) =>
      watchSet(
        context,
        stage,
        freight.flatMap(id => index.freight(id) ?? []),
        requestedBy,
      ),
    );
}

function watchSet(
  { snapshot, now }: PassContext,
  stage: Stage,
  members: FreightWithStatus[],
  requestedBy: string,
): Watched[] {
  if (members.length === 0) {
    return [];
  }
  return memberDecisions(
    decideTogether({ snapshot, stage, members, now, requestedBy }),
  ).flatMap(decision =>
    members
      .filter(({ id }) => id === decision.freight)
      .map(freight => ({
        stage,
        freight,
        decision,
        next: true,
        checked: true,
      })),
  );
}

/** The set that a policy would promote next. */
function watchNextSet(
  context: PassContext,
  stage: Stage,
  pending: ReadonlySet<string>,
): Watched[] {
  const { snapshot, now } = context;
  if (
    !stage.freight.every(({ origin }) => isAutomatic(snapshot, stage, origin))
  ) {
    return [];
  }
  const by = policyActor(own(snapshot.autoPromotion, stage.name)?.policy);
  const members = nextTogether(snapshot, stage);
  if (members.some(member => findPolicyObstacle(snapshot, stage, member))) {
    return [];
  }
  return watchSet(context, stage, members, by)
    .filter(({ freight }) => !pending.has(freight.id))
    .map(watched => {
      const { available } = assessAvailability(
        stage,
        watched.freight,
        now.getTime(),
        snapshotIndex(snapshot).rejections(),
      );
      return { ...watched, next: available, checked: available };
    });
}

/** Whether a policy promotes the origin to the stage now. */
export function isAutomatic(
  snapshot: PipelineSnapshot,
  stage: Stage,
  origin: string,
): boolean {
  return (
    !whyNotAutomatic(snapshot, stage) && !findHold(snapshot, stage.name, origin)
  );
}

/**
 * Freight of one origin that advances automatically once eligible. Skips
 * freight that waiting alone cannot make available.
 *
 * A policy promotes the newest eligible freight, so nothing older is watched,
 * and nothing older than waiting freight is next. Blocked freight lets older
 * freight go first. A control-flow stage admits all.
 */
function watchMoving(
  context: PassContext,
  stage: Stage,
  request: FreightRequest,
  pending: ReadonlySet<string>,
): Watched[] {
  const all =
    isControlFlow(stage) || request.sources.selection === 'MatchUpstream';
  const requestedBy = isControlFlow(stage)
    ? undefined
    : policyActor(own(context.snapshot.autoPromotion, stage.name)?.policy);
  const now = context.now.getTime();
  const watched: Watched[] = [];
  let remaining = MAX_NEXT;
  let eligible: FreightWithStatus | undefined;
  const moving = movingFreight(context, stage, request);
  for (const freight of moving ?? []) {
    const { available, availableFrom } = assessAvailability(
      stage,
      freight,
      now,
      snapshotIndex(context.snapshot).rejections(),
    );
    if (availableFrom === Infinity || pending.has(freight.id)) {
      continue;
    }
    const decision = context.decide(stage, freight, requestedBy);
    const next = available && remaining > 0;
    watched.push({ stage, freight, decision, next, checked: next });
    if (!all && decision.verdict === 'Eligible') {
      eligible = freight;
      break;
    }
    if (next) {
      const mayNeverEnter =
        decision.verdict === 'Blocked' ||
        decision.requirements.some(isArtifactWait);
      remaining = all || mayNeverEnter ? remaining - 1 : 0;
    }
  }
  if (moving && !all) {
    requireNewerFreight(context.snapshot, stage.name, [request], eligible);
  }
  return watched;
}

/** Newest first. Undefined if nothing advances automatically. */
function movingFreight(
  { snapshot }: PassContext,
  stage: Stage,
  request: FreightRequest,
): readonly FreightWithStatus[] | undefined {
  const { origin } = request;
  const index = snapshotIndex(snapshot);
  const requested = index
    .loaded(origin)
    .filter(
      freight => isRequestOf(request, freight) && !isOnlyBaseline(freight),
    );
  if (isControlFlow(stage)) {
    return requested.filter(f => !isVerifiedIn(f.status, stage.name));
  }
  if (!isAutomatic(snapshot, stage, origin)) {
    return undefined;
  }
  const current = index.currentFreight(stage.name, origin);
  const isTrusted = (freight: FreightWithStatus) =>
    !findPolicyObstacle(snapshot, stage, freight) &&
    !isSuspect('policy', snapshot, stage, freight);
  if (request.sources.selection === 'MatchUpstream') {
    // Freight never leaves a control-flow stage, so a match can be older than the
    // freight in a partial snapshot.
    const upstreams = request.sources.stages.flatMap(
      it => index.stage(it) ?? [],
    );
    if (upstreams.some(isControlFlow)) {
      requireAllFreight(snapshot);
    }
    return requested
      .filter(it => it.id !== current?.id && runsInUpstream(request, it))
      .filter(isTrusted);
  }
  return requested
    .filter(it => !current || compareFreight(it, current) < 0)
    .filter(isTrusted);
}

function runsInUpstream(
  { sources }: FreightRequest,
  { status }: FreightWithStatus,
): boolean {
  return sources.stages.some(upstream =>
    Object.hasOwn(status.currentlyIn, upstream),
  );
}

/**
 * The suggested freight is watched only if the stage has check gates. So is the
 * newest available freight, which is not suggested before its checks have run.
 */
function withSuggested(
  context: PassContext,
  stage: Stage,
  pending: readonly Watched[],
  moving: Watched[],
): Watched[] {
  const { snapshot, now } = context;
  if (isControlFlow(stage) || !hasGate(snapshot, stage, 'check')) {
    return moving;
  }
  const suggestion = suggestFreight({ snapshot, stage, now });
  if (!suggestion || suggestion.current) {
    return moving;
  }
  const newest = newestAvailable(context, stage, suggestion.freight);
  const offered = [
    ...memberDecisions(suggestion.decision),
    ...(newest ? [context.decide(stage, newest)] : []),
  ].filter(
    decision => !pending.some(({ freight }) => freight.id === decision.freight),
  );
  const isOffered = ({ freight }: Watched) =>
    offered.some(decision => decision.freight === freight.id);
  return [
    ...moving.map(watched =>
      isOffered(watched) ? { ...watched, checked: true } : watched,
    ),
    ...offered.flatMap(decision => {
      const freight = snapshotIndex(snapshot).freight(decision.freight);
      return freight && !moving.some(other => other.freight.id === freight.id)
        ? { stage, freight, decision, next: false, checked: true }
        : [];
    }),
  ];
}

/** Returns the newest available freight, if it is newer than the suggested one. */
function newestAvailable(
  { snapshot, now }: PassContext,
  stage: Stage,
  suggested: FreightWithStatus,
): FreightWithStatus | undefined {
  if (stage.promotion.together) {
    return undefined;
  }
  const index = snapshotIndex(snapshot);
  const all = index.loaded(suggested.origin);
  return all
    .slice(
      0,
      Math.min(
        MAX_NEXT,
        all.findIndex(({ id }) => id === suggested.id),
      ),
    )
    .find(
      freight =>
        !isSuspect('suggest', snapshot, stage, freight) &&
        assessAvailability(stage, freight, now.getTime(), index.rejections())
          .available,
    );
}
