import { FluxCause, readFluxCause } from './fluxCause';
import { listHelmChanges, readHelmRelease } from './fluxHelmRelease';
import {
  listKustomizationChanges,
  readKustomization,
} from './fluxKustomization';
import { FluxReading, fluxStatus, Status } from './fluxStatus';

/**
 * Interprets the `status` of an object, whether it is polled or watched.
 * Returns undefined if it has no `Ready` condition.
 */
export function readFluxStatus(
  kind: 'Kustomization' | 'HelmRelease',
  status: unknown,
): FluxReading | undefined {
  const { data } = fluxStatus.safeParse(status);
  const cause = data && causeOf(data);
  if (!cause) {
    return undefined;
  }
  return kind === 'Kustomization'
    ? {
        ...readKustomization(cause, data),
        changes: listKustomizationChanges(cause, data),
      }
    : { ...readHelmRelease(cause, data), changes: listHelmChanges(data) };
}

/**
 * The outcome of Flux's attempt to deploy a revision.
 *
 * @public
 */
export interface FluxOutcome {
  failed: boolean;
  /**
   * Reason of the condition that explains the outcome. `message` comes from the
   * same condition.
   */
  reason: string;
  message: string;
  /** Keyed as in event metadata. */
  revisions: Record<string, string>;
}

/**
 * The `status` of an object in the terms of a Flux event. Returns undefined if
 * it reports no deployment.
 *
 * @public
 */
export function fluxOutcome(
  kind: 'Kustomization' | 'HelmRelease',
  status: unknown,
): FluxOutcome | undefined {
  const reading = readFluxStatus(kind, status);
  if (!reading?.deployment?.revisions.revision) {
    return undefined;
  }
  const { phase, revisions, applied } = reading.deployment;
  if (
    applied &&
    revisions.revision === fluxStatus.parse(status).lastAppliedRevision
  ) {
    return undefined;
  }
  const { reason, message } = (applied && reading.unhealthy) || reading;
  return { failed: phase === 'Failed', reason, message, revisions };
}

/** The condition that explains the state. `Ready` may only name a consequence. */
function causeOf({ conditions }: Status): FluxCause | undefined {
  const find = (type: string, status?: string) =>
    conditions.find(
      item => item.type === type && (!status || item.status === status),
    );

  const ready = find('Ready');
  if (!ready) {
    return undefined;
  }
  const cause = readFluxCause(ready);
  if (ready.status === 'True') {
    return { ...cause, meaning: 'succeeded' };
  }
  if (cause.meaning === 'remediated') {
    const failure = find('Released', 'False') ?? find('TestSuccess', 'False');
    const remediated = readFluxCause(
      failure ?? { ...ready, reason: 'UpgradeFailed' },
    );
    // A remediation does not always follow a failure: Helm also uninstalls a renamed release,
    // and then installs it again.
    return remediated.meaning === 'failed'
      ? remediated
      : { ...cause, meaning: 'transient' };
  }
  const stalled = find('Stalled', 'True');
  if (stalled && cause.meaning !== 'failed') {
    // `Ready` stays `Unknown` if a release that is out of retries loses and regains its source.
    const stall = readFluxCause(stalled);
    return stall.meaning === 'failed'
      ? stall
      : { ...cause, meaning: 'misconfigured' };
  }
  return cause.meaning === 'succeeded'
    ? { ...cause, meaning: 'unknown' }
    : cause;
}
