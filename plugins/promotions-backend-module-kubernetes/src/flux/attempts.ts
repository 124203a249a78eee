import { artifactOf, currentCondition, FluxObject, isStalled } from './objects';

/** The times in a status come from the cluster's clock. */
const CLOCK_SKEW_MS = 10_000;

/** Whether Flux is working on a Kustomization or HelmRelease, or is about to. */
export function isReconciling(object: FluxObject): boolean {
  const ready = currentCondition(object, 'Ready');
  if (!ready) {
    return Boolean(object.status?.conditions?.length);
  }
  // `Ready` keeps the failure while Helm remediates it.
  const { message = '' } = currentCondition(object, 'Reconciling') ?? {};
  return (
    !isStalled(object) &&
    (ready.status === 'Unknown' ||
      ready.reason === 'HealthCheckCanceled' ||
      message.startsWith("Running 'rollback'"))
  );
}

/** Whether the latest attempt has the present `spec`, and the artifact of the source. */
export function hasAttempted(object: FluxObject, source?: FluxObject): boolean {
  const revision = source && artifactOf(source).revision;
  const { lastAttemptedRevision, lastAttemptedRevisionDigest: digest } =
    object.status ?? {};
  return Boolean(
    revision &&
    currentCondition(object, 'Ready') &&
    (revision === lastAttemptedRevision ||
      (digest && revision.endsWith(digest))),
  );
}

/** Whether the history shows that the manifests have been the same since a time. */
export function isUnchangedSince(
  { status }: FluxObject,
  time: string,
): boolean {
  const { lastDeployed, firstReconciled = '' } = status?.history?.at(0) ?? {};
  return (
    Date.parse(lastDeployed ?? firstReconciled) <
    Date.parse(time) - CLOCK_SKEW_MS
  );
}

/** Identifies the chart and the values that Helm has tried last. */
export function identifyAttempt({
  status = {},
}: FluxObject): string | undefined {
  const { lastAttemptedRevision: chart, lastAttemptedConfigDigest: values } =
    status;
  return values && `${chart} ${values}`;
}

/** Whether Flux retries the failure of a HelmRelease without ever stalling. */
export function retriesForever(release: FluxObject): boolean {
  const { spec, status = {} } = release;
  const action = spec?.[status.lastAttemptedReleaseAction ?? 'upgrade'];
  const { message = '' } = currentCondition(release, 'Reconciling') ?? {};
  return (
    action?.strategy?.name === 'RetryOnFailure' ||
    // A feature gate can make that strategy the default.
    message.startsWith('retrying after') ||
    (action?.remediation?.retries ?? 0) < 0
  );
}
