import {
  AppliedChange,
  commitOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  FluxCause,
  isBeforeApply,
  readFluxCause,
  UNREADY_WORKLOADS,
} from './fluxCause';
import {
  fluxAliases,
  FluxReading,
  present,
  FluxHistoryEntry,
  Status,
} from './fluxStatus';

export function readKustomization(
  cause: FluxCause,
  status: Status,
): FluxReading {
  const lastReady = present({
    revision: status.lastAppliedRevision,
    originRevision: status.lastAppliedOriginRevision,
  });
  // Flux writes its conditions a moment before the other fields.
  const [, named = lastReady.revision] =
    /^Applied revision: (\S+)/.exec(cause.message) ?? [];
  if (named !== lastReady.revision && named === status.lastAttemptedRevision) {
    // The commit that an artifact was built from is not known yet.
    return lastReady.originRevision
      ? { ...cause, meaning: 'progressing' }
      : readKustomization(cause, { ...status, lastAppliedRevision: named });
  }
  if (cause.meaning === 'succeeded') {
    const deployment = { phase: 'Succeeded' as const, revisions: lastReady };
    return { ...cause, applied: lastReady, deployment };
  }
  const failure = findHealthFailure(cause, status);
  const applied = failure
    ? failure.revision && describeAttempt(status, failure.revision).revisions
    : lastReady;
  return {
    ...cause,
    ...(applied && applied.revision && { applied }),
    unhealthy: failure?.cause,
    isChecking:
      cause.meaning === 'progressing' &&
      activityOf(status).startsWith('Running health checks'),
    deployment: findDeployment(cause, status, failure?.revision),
  };
}

/**
 * Flux resets its conditions with each attempt, and leaves `lastAppliedRevision`
 * old after a failed health check. Its history, since 2.7, keeps the result.
 */
function findHealthFailure(cause: FluxCause, status: Status) {
  if (cause.meaning === 'unhealthy') {
    return { cause, revision: status.lastAttemptedRevision };
  }
  const reason = 'HealthCheckFailed';
  const last = listChecks(status).at(0);
  const failed = status.conditions.find(
    it => it.type === 'Healthy' && it.status === 'False',
  );
  const message = failed?.message || UNREADY_WORKLOADS;
  return failed || last?.lastReconciledStatus === reason
    ? {
        cause: readFluxCause({ reason, message }),
        revision: last?.metadata?.revision,
      }
    : undefined;
}

/** Lists the attempts that applied their manifests, newest first. */
function listChecks({ history }: Status): FluxHistoryEntry[] {
  return history.filter(it =>
    ['HealthCheckFailed', 'ReconciliationSucceeded'].includes(
      it.lastReconciledStatus,
    ),
  );
}

/**
 * Lists the changes of the manifests from Flux's history. Flux has one entry for each manifest
 * digest and result, which names the newest commit with that digest. For the present manifests,
 * that commit moves with every push to the branch, so the last change has no `to`.
 */
export function listKustomizationChanges(
  cause: FluxCause,
  status: Status,
): AppliedChange[] {
  const checks = listChecks(status).reverse();
  const starts = checks.filter((it, n) => it.digest !== checks[n - 1]?.digest);
  const commitIn = (it?: FluxHistoryEntry) =>
    [commitOf(it?.metadata?.revision ?? '') ?? []].flat();
  const before = (it?: FluxHistoryEntry) =>
    it && checks[checks.indexOf(it) - 1];
  const recorded = starts.map((entry, n) => {
    const previous = before(entry);
    // An entry is written when its check ends, and reused if the content returns.
    const [, at] = [
      entry.firstReconciled,
      previous?.lastReconciled ?? '',
    ].sort();
    return {
      ...(at && { at: new Date(at).toISOString() }),
      from: commitIn(previous),
      to: commitIn(before(starts[n + 1])),
      changedResources: true,
    };
  });
  // Flux reports a failed check a moment before it adds that to its history.
  const [from] = commitIn(checks.at(-1));
  const to = commitOf(status.lastAttemptedRevision);
  return cause.meaning === 'unhealthy' && from && to && from !== to
    ? [...recorded, { from: [from], to: [to] }]
    : recorded;
}

/** @param unhealthy - the revision that failed the last health check */
function findDeployment(
  cause: FluxCause,
  status: Status,
  unhealthy: string | undefined,
): FluxReading['deployment'] {
  const attempted =
    cause.reason === 'ArtifactFailed'
      ? fetchedRevision(status)
      : status.lastAttemptedRevision;
  const hasFailed = cause.meaning === 'failed';
  // A repeated health check of the unhealthy revision is not a new deployment, even if Flux
  // runs it for a later commit.
  const revision = hasFailed ? attempted : (unhealthy ?? attempted);
  // A revision that was already ready can fail later because its variables have changed. That
  // is not a failed deployment of the revision.
  const isSettled =
    revision === status.lastAppliedRevision && (hasFailed || !unhealthy);
  if (!revision || isSettled) {
    return undefined;
  }
  const attempt = describeAttempt(status, revision);
  if (hasFailed) {
    const notApplied = isBeforeApply(cause, revision);
    return {
      phase: 'Failed',
      ...attempt,
      ...(notApplied && { diagnosis: { notApplied } }),
    };
  }
  if (unhealthy) {
    return { phase: 'Failed', applied: true, ...attempt };
  }
  // Report no start while the artifact's commit is unknown, because its digest alone matches no
  // version and would be reported as drift.
  return cause.meaning === 'progressing' && !attempt.isOriginUnknown
    ? { phase: 'Started', ...attempt }
    : undefined;
}

function describeAttempt(status: Status, revision: string) {
  const { originRevision } =
    revision === status.lastAppliedRevision
      ? { originRevision: status.lastAppliedOriginRevision }
      : (status.history.find(item => item.metadata?.revision === revision)
          ?.metadata ?? {});
  return {
    revisions: present({ revision, originRevision }),
    ...(status.lastAppliedOriginRevision &&
      !commitOf(revision) &&
      !fluxAliases(revision, originRevision) && { isOriginUnknown: true }),
  };
}

function activityOf({ conditions }: Status): string {
  return conditions.find(({ type }) => type === 'Reconciling')?.message ?? '';
}

/** A missing path fails before `lastAttemptedRevision` is set. */
function fetchedRevision(status: Status): string | undefined {
  return activityOf(status).match(
    /^Fetching manifests for revision (\S+)/,
  )?.[1];
}
