import { FluxCause, isUnready } from './fluxCause';
import { isUnreachable } from './outage';
import { FluxReading, present, Release, Status } from './fluxStatus';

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
  // A chart that does not render uses up no retry.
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

function revisionsOf({
  chartVersion,
  appVersion,
  ociDigest,
}: Partial<Release>) {
  return present({
    revision: chartVersion,
    'app-version': appVersion,
    'oci-digest': ociDigest,
  });
}
