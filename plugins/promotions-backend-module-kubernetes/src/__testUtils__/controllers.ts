import { APPLICATIONS } from '../argocd/application';
import { FLUX_KINDS } from '../flux/objects';
import { ControlPlane } from './ControlPlane';

// Argo CD and Flux are simulated: tests write their statuses.

const NOON = '2026-01-10T12:00:00Z';

/**
 * Installs the CRDs with open schemas. As in the real ones, only Flux's have a
 * `status` subresource.
 */
export async function installKinds(plane: ControlPlane) {
  const kinds = Object.entries({ Application: APPLICATIONS, ...FLUX_KINDS });
  for (const [name, kind] of kinds) {
    await plane.defineKind(
      name,
      kind,
      name === 'Application' ? {} : { status: {} },
    );
  }
}

/** Status of an Application after a sync. */
export function synced(revision: string, health = 'Healthy') {
  return {
    sync: { status: 'Synced', revision },
    health: { status: health },
    reconciledAt: NOON,
    operationState: {
      phase: 'Succeeded',
      finishedAt: NOON,
      syncResult: { revision },
    },
  };
}

/** Status of a Flux object in its first generation. */
export function ready(
  status: string,
  reason: string,
  message = 'Example message.',
) {
  return {
    observedGeneration: 1,
    conditions: [
      {
        type: 'Ready',
        status,
        reason,
        message,
        observedGeneration: 1,
        lastTransitionTime: NOON,
      },
    ],
  };
}

export function released(chartVersion: string) {
  return {
    ...ready('True', 'UpgradeSucceeded'),
    lastAttemptedRevision: chartVersion,
    history: [{ version: 1, chartVersion, appVersion: '6.0.0' }],
  };
}
