import { commitOf } from '@promotions/backstage-plugin-promotions-common/engine';
import { describeMissing, IF_VERSION_CHANGED } from '../gitops/promoted';
import { controllerText } from '../watch/objects';
import { assertActive, Link } from './chain';
import { retriesForever } from './helmRelease';
import { artifactOf, currentCondition, DeployingKind } from './objects';
import { PromotedCheck, withOriginIn } from './promoted';
import { currentReading, fluxState } from './state';

/** Why a step cannot proceed. Undefined if it can. */
export type Blocker =
  | { action: 'wait' | 'retry' | 'fail'; message: string; pollMs?: number }
  | undefined;

/** Each poll of an object that is behind searches the history of a repository. */
const HISTORY_POLL_MS = 10_000;

/** Reasons that a Kustomization sets only after it has applied its objects. */
const AFTER_APPLY = ['PruneFailed', 'HealthCheckFailed'];

/**
 * Checks a source that has handled the step's request. Flux retries it until it
 * stalls.
 */
export async function findSourceBlocker(
  { kind, label, object }: Link,
  findMissing?: PromotedCheck,
): Promise<Blocker> {
  const ready = currentCondition(object, 'Ready');
  if (ready?.status !== 'True') {
    const stalled = currentCondition(object, 'Stalled');
    return stalled?.status === 'True'
      ? failure(label, ready?.message ?? stalled.message)
      : { action: 'wait', message: controllerText(ready?.message) };
  }
  const { revision = '', origin } = artifactOf(object);
  const missing = await findMissing?.(revision, origin);
  if (!missing) {
    return undefined;
  }
  const behind = describeMissing(origin ?? revision, missing);
  if (kind === 'GitRepository') {
    return {
      action: 'fail',
      message: `${label} ${behind} ${IF_VERSION_CHANGED} Otherwise, set its ref to the branch that the promotion pushes to.`,
    };
  }
  if (kind === 'ExternalArtifact' && !origin && !commitOf(revision)) {
    return {
      action: 'fail',
      message: `${label} names no commit. Set its originRevision in the ArtifactGenerator, and retry.`,
    };
  }
  // CI or a generator has yet to build the artifact.
  return { action: 'retry', message: `It ${behind}`, pollMs: HISTORY_POLL_MS };
}

/**
 * @param source - its direct source, if the stage may read it
 * @param isFetched - whether that is known to have the promoted revision
 */
export async function findDeploymentBlocker(
  kind: DeployingKind,
  { label, object }: Link,
  findMissing: PromotedCheck | undefined,
  { source, isFetched }: { source?: Link; isFetched: boolean },
): Promise<Blocker> {
  const reading = currentReading(kind, object);
  if (!reading) {
    return { action: 'wait', message: '' };
  }
  const { meaning, message, deployment } = reading;
  const { applied = {}, deployed } = fluxState(kind, object);
  const behind = async (
    revisions: Record<string, string>,
    check = findMissing,
  ): Promise<Blocker> => {
    const missing = await check?.(...Object.values(revisions));
    const { originRevision, revision = 'no revision' } = revisions;
    return missing
      ? {
          // A commit that leaves the artifact unchanged triggers no reconciliation.
          action: meaning === 'succeeded' && originRevision ? 'retry' : 'wait',
          message: `It ${describeMissing(originRevision ?? revision, missing)}`,
          pollMs: HISTORY_POLL_MS,
        }
      : undefined;
  };
  if (meaning === 'succeeded') {
    return behind(applied);
  }
  const isFinal =
    meaning === 'misconfigured' ||
    currentCondition(object, 'Stalled')?.status === 'True';
  if (isFinal) {
    return failure(label, message);
  }
  if (
    kind === 'HelmRelease' &&
    meaning === 'failed' &&
    retriesForever(object)
  ) {
    // The failure may be that of the release which the promotion replaces.
    const { lastAttemptedRevision: revision = '' } = object.status ?? {};
    return (
      (await behind({ ...deployed?.revisions, revision })) ??
      failure(label, message)
    );
  }
  // Other failures of a HelmRelease are retried until it stalls.
  if (kind === 'HelmRelease' || !['failed', 'unhealthy'].includes(meaning)) {
    // A Kustomization retries only at its `retryInterval`, which may be hours.
    const isIdle = kind === 'Kustomization' && meaning === 'transient';
    return {
      action: isIdle ? 'retry' : 'wait',
      message: controllerText(message),
    };
  }
  if (deployment && findMissing && !(await behind(applied))) {
    // The promoted commit was applied before a later one failed.
    return undefined;
  }
  const attempted = deployment?.revisions ?? applied;
  const check = findMissing && withOriginIn(source, findMissing);
  // Flux can handle a request before its cache has the new artifact.
  const mayBeEarlier = !isFetched || deployment;
  return (
    (mayBeEarlier && (await behind(attempted, check))) ||
    failure(label, message)
  );
}

/**
 * Checks the Kustomization that must apply the promoted commit to a
 * HelmRelease or a pinned source.
 */
export async function findOwnerBlocker(
  owner: Link,
  source: Link | undefined,
  findMissing: PromotedCheck,
): Promise<Blocker> {
  const {
    meaning,
    reason = '',
    deployment,
  } = currentReading('Kustomization', owner.object) ?? {};
  const { status = {} } = owner.object;
  const revisions = [
    status.lastAppliedRevision,
    status.lastAppliedOriginRevision,
  ];
  // The health of its other objects does not matter here. A rollback restores
  // the last applied digest, so only a finished attempt proves anything by it.
  const missing =
    meaning === 'succeeded' || AFTER_APPLY.includes(reason)
      ? await withOriginIn(source, findMissing)(
          status.lastAttemptedRevision,
          deployment?.revisions.originRevision,
        )
      : await findMissing(...revisions);
  if (!missing) {
    return undefined;
  }
  assertActive(owner);
  return findDeploymentBlocker('Kustomization', owner, findMissing, {
    source,
    isFetched: false,
  });
}

function failure(label: string, message: string | undefined): Blocker {
  return {
    action: 'fail',
    message: `${label} failed: ${controllerText(message)}`,
  };
}
