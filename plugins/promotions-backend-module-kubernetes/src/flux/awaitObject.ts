import { hasAttempted, isReconciling, isUnchangedSince } from './attempts';
import {
  Blocker,
  describeActivity,
  findDeploymentBlocker,
  findSuspension,
} from './blockers';
import { Link } from './chain';
import { ReconcileContext } from './context';
import { hasExternalValues } from './objects';
import { isSetByOwner } from './owner';
import { Progress } from './progress';
import { PromotedCheck } from './promoted';
import { request, retry } from './requests';

/**
 * Waits for Flux's result for the promoted change. Flux starts by itself for a
 * new artifact or `spec`. A request during that run would repeat it, including
 * its timeout, or cancel it, so only an idle object gets one.
 */
export async function awaitObject(
  link: Link,
  inputs: { findMissing?: PromotedCheck; source?: Link },
  context: ReconcileContext,
  progress: Progress,
): Promise<Blocker> {
  const { object, label } = link;
  const { kind } = context.config;
  const suspension = findSuspension(link);
  if (suspension) {
    return suspension;
  }
  const isIndirect = kind === 'HelmRelease' || isSetByOwner(object, context);
  const readsValues = isIndirect && hasExternalValues(object);
  const isCurrent = hasAttempted(object, inputs.source?.object);
  const isBusy = isReconciling(object);
  const result =
    (await findDeploymentBlocker(kind, link, inputs, context)) ??
    (isIndirect ? await findIgnoredEdit(link, context, progress) : undefined);
  progress.hasRun ||= isBusy && isCurrent;

  // A status that has a new commit cannot be from before the promotion.
  const isNew =
    hasPushed(context) &&
    ((!isIndirect && inputs.findMissing) ||
      (progress.ownerCommit && isCurrent));
  // A run may have read the previous values, but those did not fail.
  const isOwnResult = readsValues
    ? progress.wasReady && result?.rollout
    : (isNew || progress.hasRun) && (!result || result.rollout);
  if (isBusy) {
    if (isNew && !isIndirect && result?.isApplied) {
      // With frequent commits, Flux is never idle after a failure.
      return result;
    }
    if (readsValues && kind === 'Kustomization' && !progress.wasReady) {
      // This run checks the values that have already failed.
      await request(link, context, progress);
    }
    return {
      ...describeActivity(link),
      rollout: isCurrent ? 'running' : 'pending',
    };
  }
  const isRequested = progress.requested === label;
  if (!isOwnResult || (isRequested && !progress.hasRun)) {
    // Flux needs a moment to notice a new artifact.
    const { resourceVersion } = object.metadata;
    const hasSettled = isRequested || progress.idleAt === resourceVersion;
    progress.idleAt = resourceVersion;
    if (!hasSettled || (await request(link, context, progress))) {
      return { action: 'wait', message: '' };
    }
  }
  if (result?.action === 'retry') {
    await retry(link, context, progress);
  }
  return result;
}

function hasPushed({ left = [] }: ReconcileContext): boolean {
  return left.some(({ unchanged }) => !unchanged);
}

/**
 * Any Kustomization can apply a ConfigMap, and the stage may be unable to read
 * the parent. A new version must change the manifests of its only object.
 */
async function findIgnoredEdit(
  { kind, object }: Link,
  context: ReconcileContext,
  { ownerCommit }: Progress,
): Promise<Blocker> {
  const { stage, target, promotion, config, declaredPushes } = context;
  const siblings = stage.promotion.steps.filter(
    it => it.uses === 'flux-reconcile' && it.target === target?.name,
  );
  const isIgnored =
    (hasExternalValues(object) || (kind === 'Kustomization' && !ownerCommit)) &&
    config.revision === undefined &&
    declaredPushes?.().some(({ fields }) => fields.length > 0) &&
    hasPushed(context) &&
    siblings.length === 1 &&
    !promotion?.rollback &&
    isUnchangedSince(object, promotion?.startedAt ?? '') &&
    !(await context.earlierRevisions?.())?.length;
  return isIgnored
    ? {
        action: 'retry',
        message:
          'Its manifests have not changed yet. Check that the edited values reach it.',
      }
    : undefined;
}
