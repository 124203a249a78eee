import { isOutage } from './outage';

/**
 * Classification of the reason in a Flux condition or event.
 *
 * - `succeeded`: the revision is applied and ready.
 * - `progressing`: Flux is applying a revision.
 * - `failed`: the attempted revision did not arrive. Says nothing about what runs.
 * - `unhealthy`: the workloads of the applied revision are not healthy.
 * - `remediated`: Helm has reacted to a failed release.
 * - `transient`: Flux retries, and may succeed without any change.
 * - `misconfigured`: Flux attempts no revision until the object is fixed.
 * - `unknown`: says nothing.
 */
export type FluxMeaning =
  | 'succeeded'
  | 'progressing'
  | 'failed'
  | 'unhealthy'
  | 'remediated'
  | 'transient'
  | 'misconfigured'
  | 'unknown';

/** Every reason that kustomize-controller and helm-controller set or send. */
const REASONS: Record<FluxMeaning, string[]> = {
  succeeded: [
    'ReconciliationSucceeded',
    'InstallSucceeded',
    'UpgradeSucceeded',
    'TestSucceeded',
  ],
  progressing: ['Progressing'],
  failed: [
    'BuildFailed',
    'ReconciliationFailed',
    'PruneFailed',
    'InstallFailed',
    'UpgradeFailed',
    'TestFailed',
    'RetriesExceeded',
    'MissingRollbackTarget',
  ],
  unhealthy: ['HealthCheckFailed'],
  remediated: [
    'RollbackSucceeded',
    'RollbackFailed',
    'UninstallSucceeded',
    'UninstallFailed',
  ],
  transient: [
    'ArtifactFailed',
    'SourceNotReady',
    'DependencyNotReady',
    'ProgressingWithRetry',
    'HealthCheckCanceled',
    'AwaitingTests',
    'PendingRelease',
    // A referenced Secret or ConfigMap is often created moments later.
    'ValuesError',
    'DirectoryCreationFailed',
    'RESTClientError',
    'ResourceManagerError',
    'FactoryError',
    'StateError',
    'ReconcileError',
  ],
  misconfigured: [
    'AccessDenied',
    'InvalidCELExpression',
    'FeatureGateDisabled',
    'ChartMutateError',
  ],
  unknown: [
    'DriftDetected',
    'DriftCorrected',
    'DriftCorrectionFailed',
    'InventoryBuildFailed',
    'NamespaceCheckSkipped',
  ],
};

const MEANINGS = new Map(
  Object.entries(REASONS).flatMap(([meaning, reasons]) =>
    reasons.map(reason => [reason, meaning as FluxMeaning]),
  ),
);

/** Reasons with several causes, which only the message distinguishes. */
const BY_MESSAGE = new Map<string, [(message: string) => boolean, FluxMeaning]>(
  [
    [
      'ArtifactFailed',
      [text => text.includes('kustomization path not found'), 'failed'],
    ],
    ['BuildFailed', [isOutage, 'transient']],
    ['ReconciliationFailed', [isOutage, 'transient']],
    ['PruneFailed', [isOutage, 'transient']],
  ],
);

/** Classifies a condition or event of a Kustomization or HelmRelease. */
export function fluxMeaning(cause: {
  reason: string;
  message: string;
}): FluxMeaning {
  const special = BY_MESSAGE.get(cause.reason);
  return special?.[0](cause.message)
    ? special[1]
    : (MEANINGS.get(cause.reason) ?? 'unknown');
}
