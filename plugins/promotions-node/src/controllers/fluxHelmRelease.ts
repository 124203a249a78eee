import { AppliedChange } from '@promotions/backstage-plugin-promotions-common/internal';
import { FluxCause, isUnready } from './fluxCause';
import { isUnreachable } from './outage';
import { FluxReading, present, FluxHistoryEntry, Status } from './fluxStatus';

export function readHelmRelease(cause: FluxCause, status: Status): FluxReading {
  const { lastAttemptedRevision: attempted } = status;
  const history = [...status.history].sort((a, b) => b.version - a.version);
  if (cause.meaning === 'succeeded') {
    const revisions = revisionsOf(history[0] ?? { chartVersion: attempted });
    return {
      ...cause,
      applied: revisions,
      deployment: { phase: 'Succeeded', revisions },
    };
  }
  if (cause.meaning !== 'failed') {
    return cause;
  }
  const isStalled = status.conditions.some(
    item => item.type === 'Stalled' && item.status === 'True',
  );
  if (!isStalled && isUnreachable(cause.message)) {
    return { ...cause, meaning: 'transient' };
  }
  // Helm lists a release as deployed even if its tests fail.
  const hasFailedTests = cause.reason === 'TestFailed';
  const running = history.find(
    item =>
      item.status === 'deployed' &&
      !(hasFailedTests && item.chartVersion === attempted),
  );
  const failed = history
    .slice(0, 2)
    .find(item => item !== running && item.chartVersion === attempted);
  const before = revisionsOf(running ?? {});
  const revisions = Object.fromEntries(
    Object.entries(revisionsOf(failed ?? { chartVersion: attempted })).filter(
      ([key, value]) => before[key] !== value,
    ),
  );
  const deployment = { phase: 'Failed' as const, revisions };
  const { reason } = status.conditions.find(it => it.type === 'Ready')!;
  if (reason === 'RollbackSucceeded') {
    return {
      ...cause,
      deployment: { ...deployment, diagnosis: { restored: true } },
    };
  }
  if (reason === cause.reason && failed && isUnready(cause)) {
    return {
      ...cause,
      applied: revisionsOf(failed),
      unhealthy: cause,
      deployment: { ...deployment, applied: true },
    };
  }
  // A chart that fails to render counts in `failures`, but not as an install or upgrade
  // failure. Nothing was applied in that case.
  const notApplied =
    status.failures > 0 && !status.installFailures && !status.upgradeFailures;
  return {
    ...cause,
    deployment: {
      ...deployment,
      ...(notApplied && { diagnosis: { notApplied } }),
    },
  };
}

/**
 * Lists Helm's upgrades, without the retries of failed ones. Empty if Helm has rolled the last
 * one back. An upgrade with the same chart and values counts, because a post-renderer can
 * differ.
 */
export function listHelmChanges(status: Status): AppliedChange[] {
  const ready = status.conditions.find(({ type }) => type === 'Ready');
  const history = [...status.history].sort((a, b) => a.version - b.version);
  const isRetry = (it: FluxHistoryEntry, before?: FluxHistoryEntry) =>
    before?.status === 'failed' &&
    before.chartVersion === it.chartVersion &&
    before.configDigest === it.configDigest;
  return history
    .filter(it => it.lastDeployed && ready?.reason !== 'RollbackSucceeded')
    .filter((it, n, all) => !isRetry(it, all[n - 1]))
    .map(it => ({
      at: new Date(it.lastDeployed).toISOString(),
      from: [],
      to: [],
      changedResources: true,
    }));
}

function revisionsOf({
  chartVersion,
  appVersion,
  ociDigest,
}: Partial<FluxHistoryEntry>) {
  return present({
    revision: chartVersion,
    'app-version': appVersion,
    'oci-digest': ociDigest,
  });
}
