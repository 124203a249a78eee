import { hasAttempted, isReconciling, isUnchangedSince } from './attempts';
import {
  Blocker,
  describeActivity,
  findDeploymentBlocker,
  findSuspension,
} from './blockers';
import { Link } from './chain';
import { hasPushed, listVersionFields, ReconcileContext } from './context';
import { hasExternalValues, isStalled } from './objects';
import { isSetByOwner } from './owner';
import { ReconcileProgress } from './progress';
import { PromotedCheck } from './promoted';
import { request, retry } from './requests';

/**
 * The route by which the promoted version reaches the object:
 *
 * - `source`: a Kustomization applies it from its own source.
 * - `spec`: another Kustomization applies it to this object's `spec`.
 * - `values`: it is in a ConfigMap or Secret that the object reads. Nothing in the
 *   object shows whether Flux has read the new values.
 */
type VersionRoute = 'source' | 'spec' | 'values';

/** One poll of the object that deploys the version. */
interface ObjectPoll {
  link: Link;
  context: ReconcileContext;
  progress: ReconcileProgress;
  route: VersionRoute;
  /** Whether the status is checked against the promoted revision. */
  checksRevision: boolean;
  /** Whether Flux has attempted the object's present `spec` and artifact. */
  isCurrent: boolean;
}

/**
 * Waits for Flux's result for the promoted change. Flux starts by itself for a
 * new artifact or `spec`. A request during that run would repeat it, including
 * its timeout, or cancel it. So the step sends a request only to an idle object,
 * unless a rollback replaces the values that the run is checking.
 */
export async function awaitObject(
  link: Link,
  inputs: { findMissing?: PromotedCheck; source?: Link },
  context: ReconcileContext,
  progress: ReconcileProgress,
): Promise<Blocker> {
  const suspension = findSuspension(link);
  if (suspension) {
    return { ...suspension, awaitsObject: true };
  }
  const poll: ObjectPoll = {
    link,
    context,
    progress,
    route: findRoute(link, context),
    checksRevision: inputs.findMissing !== undefined,
    isCurrent: hasAttempted(link.object, inputs.source?.object),
  };
  const result = await withIgnoredEdit(
    poll,
    await findDeploymentBlocker(context.config.kind, link, inputs, context),
  );
  if (isReconciling(link.object)) {
    return awaitRun(poll, result);
  }
  const wait = needsFreshRun(poll, result) && (await requestFreshRun(poll));
  if (wait) {
    return wait;
  }
  if (result?.action === 'retry') {
    await retry(link, context, progress);
  }
  return result;
}

function findRoute({ object }: Link, context: ReconcileContext): VersionRoute {
  if (context.config.kind !== 'HelmRelease' && !isSetByOwner(object, context)) {
    return 'source';
  }
  return hasExternalValues(object) && !isInline(context) ? 'values' : 'spec';
}

/**
 * Replaces a final result if the object's manifests have not changed. This
 * matters where no revision proves that the edit has reached the object: for
 * values, and if the stage may not read the Kustomization that applies it.
 */
async function withIgnoredEdit(
  { link, context, progress, route }: ObjectPoll,
  result: Blocker,
): Promise<Blocker> {
  const isFinal = !result || result.isApplied || isStalled(link.object);
  const isOwnerUnknown =
    context.config.kind === 'Kustomization' && !progress.ownerCommit;
  const isUnproven = route === 'values' || (route === 'spec' && isOwnerUnknown);
  return isFinal && isUnproven
    ? ((await findIgnoredEdit(link, context)) ?? result)
    : result;
}

/** Returns the step's state while Flux is working on the object. */
async function awaitRun(poll: ObjectPoll, result: Blocker): Promise<Blocker> {
  const { link, context, progress, route } = poll;
  progress.hasRun ||= poll.isCurrent;
  // Report a failure without waiting for Flux to become idle. In a repository with
  // frequent commits, each failed run is followed by the next one at once.
  if (
    result?.isApplied &&
    (hasNewRevision(poll) || hasFailedSinceStart(poll, result))
  ) {
    return result;
  }
  // This run waits for the workloads of the values that the rollback replaces, so
  // cancelling it is right.
  if (
    route === 'values' &&
    context.config.kind === 'Kustomization' &&
    context.promotion?.rollback
  ) {
    await request(link, context, progress);
  }
  return {
    ...describeActivity(link),
    awaitsObject: true,
    rollout: progress.hasRun ? 'running' : 'pending',
  };
}

/** Whether the status of the idle object could be from before the promotion. */
function needsFreshRun(poll: ObjectPoll, result: Blocker): boolean {
  const { link, context, progress, route, isCurrent } = poll;
  if (progress.requested === link.label && !progress.hasRun) {
    return true;
  }
  if (route === 'values') {
    return !hasFailedSinceStart(poll, result);
  }
  if (result && !result.rollout) {
    return true;
  }
  const hasNewSpec = isNewCommit(context) && progress.ownerCommit && isCurrent;
  return !(hasNewRevision(poll) || hasNewSpec || progress.hasRun);
}

/**
 * Requests a run, and waits until Flux has handled it. Flux needs a moment
 * to notice a new artifact, so the object must be idle in two polls first.
 */
async function requestFreshRun({
  link,
  context,
  progress,
}: ObjectPoll): Promise<Blocker> {
  const { resourceVersion } = link.object.metadata;
  const hasSettled =
    progress.requested === link.label || progress.idleAt === resourceVersion;
  progress.idleAt = resourceVersion;
  return hasSettled
    ? request(link, context, progress)
    : { action: 'wait', message: '' };
}

/** Whether the promotion pushed a commit that Flux cannot have seen before. A retry did not. */
function isNewCommit(context: ReconcileContext): boolean {
  return hasPushed(context) && !context.promotion?.retryOf;
}

/** Whether the result is checked against a new commit, so that it cannot be an earlier one. */
function hasNewRevision({ context, route, checksRevision }: ObjectPoll) {
  return route === 'source' && checksRevision && isNewCommit(context);
}

/**
 * Whether a rollout of a new commit has failed. The object was ready when the step
 * started, so the failure cannot be an earlier one.
 */
function hasFailedSinceStart(
  { context, progress }: ObjectPoll,
  result: Blocker,
) {
  return Boolean(isNewCommit(context) && progress.wasReady && result?.rollout);
}

function isInline(context: ReconcileContext): boolean {
  const fields = listVersionFields(context);
  return fields.length > 0 && fields.every(({ key }) => key?.[0] === 'spec');
}

/** Waits until a new version has changed the manifests of the only object that deploys it. */
async function findIgnoredEdit(
  { object }: Link,
  context: ReconcileContext,
): Promise<Blocker> {
  const { stage, target, promotion, config, freight } = context;
  const siblings = stage.promotion.steps.filter(
    it => it.uses === 'flux-reconcile' && it.target === target?.name,
  );
  const isIgnored =
    config.revision === undefined &&
    listVersionFields(context).length > 0 &&
    siblings.length === 1 &&
    !promotion?.rollback &&
    hasPushed(context) &&
    (promotion?.retryOf
      ? isUnchangedSince(object, freight[0].createdAt)
      : isUnchangedSince(object, promotion?.startedAt ?? '') &&
        !(await context.earlierRevisions?.())?.length);
  return isIgnored
    ? {
        action: 'retry',
        message:
          'Its manifests have not changed yet. Check that the edited values reach it.',
      }
    : undefined;
}
