import {
  createStepRunner,
  StepResult,
} from '@promotions/backstage-plugin-promotions-node';
import { Clusters, retryWhileUnavailable } from '../cluster';
import { describeRefusal } from '../gitops/preflight';
import { needsObject } from '../watch/objects';
import { WATCHED_POLL_MS, Watches } from '../watch/Watches';
import { awaitObject } from './awaitObject';
import { chainOf, Link, readSources } from './chain';
import { reconcileConfig, ReconcileContext } from './context';
import { healthCheckOf } from './healthCheck';
import { BlockedLink, findSourceBlocker, findSuspension } from './blockers';
import { findChartBlocker } from './gitChart';
import { currentCondition, isStalled } from './objects';
import { awaitOwner, isSetByOwner } from './owner';
import { preflight } from './preflight';
import { ReconcileProgress, progressSchema } from './progress';
import { objectCheckOf, sourceCheckOf } from './promoted';
import { reconcileInOrder } from './requests';
import { fluxState, watchedFlux } from './state';

const POLL_MS = 2_000;
const BLOCKED_POLL_MS = 10_000;

type Result = StepResult<ReconcileProgress>;

export function fluxReconcile(clusters: Clusters, watches?: Watches) {
  return createStepRunner({
    uses: 'flux-reconcile',
    description:
      'Triggers reconciliation of a Flux Kustomization or HelmRelease.',
    writes: () => 'resources',
    schema: { config: reconcileConfig, output: progressSchema },
    defaults: { timeout: 30 * 60_000 },
    needs: place => needsObject(place),
    preflight: context => preflight(clusters, context).catch(describeRefusal),
    run(context) {
      const last = progressSchema.parse(context.lastOutput ?? {});
      return retryWhileUnavailable<ReconcileProgress>(
        context,
        () => reconcile(clusters, watches, context),
        { ...last, rollout: last.blockedBy ? 'blocked' : 'pending' },
      );
    },
  });
}

/** Waits for the object's owner, for its sources, and then for the object. */
async function reconcile(
  clusters: Clusters,
  watches: Watches | undefined,
  context: ReconcileContext,
  progress = progressSchema.parse(context.lastOutput ?? {}),
): Promise<Result> {
  const { kind, source: fetches } = context.config;
  watches?.cancelWake(context);
  const chain = await chainOf(clusters, context);
  const link = chain[chain.length - 1];
  const sources = fetches
    ? chain.slice(0, -1)
    : await readSources(clusters, context, link);
  const findMissing = objectCheckOf(link.object, sources, context);
  const source = sources.at(-1);
  progress.wasReady ??=
    currentCondition(link.object, 'Ready')?.status === 'True';
  const edited = [
    isSetByOwner(link.object, context) && link,
    !findMissing && (kind === 'Kustomization' && source ? source : link),
  ].flatMap(it => it || []);
  if (!progress.requested && !progress.ownerCommit) {
    for (const each of edited) {
      const blocked = await awaitOwner(clusters, context, each, progress);
      if (blocked) {
        return resultOf(blocked, { ...progress, ownerCommit: undefined });
      }
    }
    if (progress.ownerCommit) {
      // The objects may have been read just before their owner changed them.
      return reconcile(clusters, watches, context, progress);
    }
  }
  const blocked = await reconcileInOrder(
    chain.slice(0, -1),
    context,
    progress,
    async it => {
      if (
        it.kind === 'HelmChart' &&
        isStalled(it.object) &&
        !currentCondition(link.object, 'Ready')
      ) {
        // The stalled HelmChart still requests the version that the promotion replaces, because
        // Flux has not reconciled the HelmRelease's new `spec` yet. Wait instead of failing.
        return findSuspension(link) ?? { action: 'wait', message: '' };
      }
      const isOwnArtifact =
        kind === 'Kustomization' &&
        it === source &&
        it.kind === 'ExternalArtifact';
      const check = isOwnArtifact ? findMissing : sourceCheckOf(it, context);
      return (
        (await findSourceBlocker(it, context, check)) ??
        (it.kind === 'HelmChart' ? findChartBlocker(chain, context) : undefined)
      );
    },
  );
  if (blocked) {
    return resultOf(blocked, progress);
  }
  const blocker = await awaitObject(
    link,
    { findMissing, source },
    context,
    progress,
  );
  const success = succeed(link, findMissing !== undefined, context, progress);
  if (!blocker) {
    return success;
  }
  if (
    blocker.awaitsObject &&
    (await watches?.wakeOnChange(context, watchedFlux(kind), link.object))
  ) {
    return resultOf({ link, ...blocker, pollMs: WATCHED_POLL_MS }, progress);
  }
  // If the change is applied but not ready, the last step succeeds anyway. Its health check
  // then detects a recovery, and the stage's rules decide what a lasting failure means.
  return blocker.isApplied && success.healthChecks && isLastStep(context)
    ? {
        ...success,
        message: `${link.label} has applied the change, and is not ready.`,
        output: { ...success.output, rollout: 'running' },
      }
    : resultOf({ link, ...blocker }, progress);
}

/** Whether no step follows in the promotion, including the steps of later targets. */
function isLastStep({ stage, alias, task }: ReconcileContext): boolean {
  return !task && stage.promotion.steps.at(-1)?.id === alias;
}

/** @param inObject - whether the object's own revision was checked */
function succeed(
  { object, label }: Link,
  inObject: boolean,
  context: ReconcileContext,
  { reconciled, ownerCommit: inOwner }: ReconcileProgress,
) {
  const { kind, revision, healthCheck } = context.config;
  const check = healthCheckOf(object, { inObject, inOwner }, context);
  const isUnchecked =
    revision !== false &&
    (!check || (context.left?.length && !inObject && !inOwner));
  const notes = [
    isUnchecked && 'Its revision was not checked; set `revision` to check it.',
    !check &&
      healthCheck !== false &&
      'Its health is not watched, so a stage with targets stays Deploying until a condition or sender reports the deployment. To watch it, grant access to the Kustomization that applies it, and to its source.',
  ];
  return {
    status: 'Succeeded',
    message: [`Reconciled ${label}.`, ...notes].filter(Boolean).join(' '),
    output: {
      revision: fluxState(kind, object).applied?.revision,
      reconciled: [...reconciled, label],
    },
    healthChecks: check && healthCheck !== false ? [check] : undefined,
  } satisfies Result;
}

function resultOf(
  { link, action, message, rollout, pollMs = POLL_MS }: BlockedLink,
  progress: ReconcileProgress,
): Result {
  if (action === 'fail') {
    const output = { reconciled: progress.reconciled, rollout };
    return { status: 'Failed', terminal: true, message, output };
  }
  // Keep the previous blocker for one more poll. A poll during one of Flux's retries sees
  // none, and would otherwise end the alarm only for the next poll to raise it again.
  const blockedBy = rollout === 'blocked' ? message : undefined;
  const blocker = blockedBy ?? progress.blockedBy;
  return {
    status: 'Running',
    message:
      blocker ??
      `Waiting for Flux to reconcile ${link.label}. ${message}`.trim(),
    output: {
      ...progress,
      blockedBy,
      rollout: blocker ? 'blocked' : (rollout ?? 'pending'),
    },
    // A repair can take days, so this pauses the default timeout.
    ...(blocker && { waitingFor: 'window' }),
    retryAfterMs: blockedBy ? Math.max(BLOCKED_POLL_MS, pollMs) : pollMs,
  };
}
