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
import { Progress } from './progress';
import { PromotedCheck } from './promoted';
import { request, retry } from './requests';

/**
 * Waits for Flux's result for the promoted change. Flux starts by itself for a
 * new artifact or `spec`. A request during that run would repeat it, including
 * its timeout, or cancel it, so only an idle object gets one, unless a
 * rollback replaces the values of that run.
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
    return { ...suspension, awaitsObject: true };
  }
  const isIndirect = kind === 'HelmRelease' || isSetByOwner(object, context);
  const readsValues =
    isIndirect && hasExternalValues(object) && !isInline(context);
  const isCurrent = hasAttempted(object, inputs.source?.object);
  const isBusy = isReconciling(object);
  const found = await findDeploymentBlocker(kind, link, inputs, context);
  const isFinal = !found || found.isApplied || isStalled(object);
  // Any Kustomization can apply a ConfigMap, and the stage may be unable to read the parent.
  const isUnconfirmed =
    readsValues ||
    (isIndirect && kind === 'Kustomization' && !progress.ownerCommit);
  const result =
    (isFinal && isUnconfirmed && (await findIgnoredEdit(link, context))) ||
    found;
  progress.hasRun ||= isBusy && isCurrent;

  // A status that has a new commit cannot be from before the promotion.
  const isChange = hasPushed(context) && !context.promotion?.retryOf;
  const isDirect = isChange && !isIndirect && inputs.findMissing;
  const isNew = isDirect || (isChange && progress.ownerCommit && isCurrent);
  // The previous values were ready, so a failure is that of the new ones.
  const isNewFailure = isChange && progress.wasReady && result?.rollout;
  if (isBusy) {
    if ((isDirect || isNewFailure) && result?.isApplied) {
      // With frequent commits, Flux is never idle after a failure.
      return result;
    }
    if (
      readsValues &&
      kind === 'Kustomization' &&
      context.promotion?.rollback
    ) {
      // This run checks the values that the rollback replaces.
      await request(link, context, progress);
    }
    return {
      ...describeActivity(link),
      awaitsObject: true,
      rollout: progress.hasRun ? 'running' : 'pending',
    };
  }
  const isOwnResult = readsValues
    ? isNewFailure
    : (isNew || progress.hasRun) && (!result || result.rollout);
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
