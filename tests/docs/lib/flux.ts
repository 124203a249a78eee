import { createHmac } from 'node:crypto';
import { parse } from 'yaml';
import {
  assertEventsUrl,
  ClusterObject,
  find,
  Notification,
} from './kubernetes';

/** An event that a Flux controller sends to the notification controller. */
export interface FluxEvent {
  involvedObject: {
    apiVersion: string;
    kind: string;
    name: string;
    namespace: string;
    uid?: string;
    resourceVersion?: string;
  };
  severity: 'info' | 'error';
  timestamp: string;
  message: string;
  reason: string;
  metadata?: Record<string, string>;
  reportingController: string;
  reportingInstance?: string;
}

const EVENT_PREFIX = 'event.toolkit.fluxcd.io/';

/** Formats a Kubernetes timestamp, which has no milliseconds. */
export function kubernetesTime(now: Date): string {
  return now.toISOString().replace(/\.\d+Z$/, 'Z');
}

/** Returns the events that kustomize-controller emits when it applies a revision. */
export function appliedKustomization(
  { name, namespace }: { name: string; namespace: string },
  revision: string,
  now: Date,
): FluxEvent[] {
  const group = 'kustomize.toolkit.fluxcd.io';
  const event = (
    reason: string,
    message: string,
    metadata = {},
  ): FluxEvent => ({
    involvedObject: {
      kind: 'Kustomization',
      namespace,
      name,
      uid: '0b5f1a60-9f3c-4c43-a9d6-0c6d6b4f7a11',
      apiVersion: `${group}/v1`,
      resourceVersion: '48213',
    },
    severity: 'info',
    timestamp: kubernetesTime(now),
    message,
    reason,
    metadata: { [`${group}/revision`]: revision, ...metadata },
    reportingController: 'kustomize-controller',
    reportingInstance: 'kustomize-controller-7c7b47f5f-8bhrp',
  });
  return [
    event('Progressing', `Deployment/${namespace}/podinfo configured`),
    event('Progressing', 'Health check passed in 5.03s'),
    event(
      'ReconciliationSucceeded',
      'Reconciliation finished in 6.2s, next run in 10m0s',
      { [`${group}/commit_status`]: 'update' },
    ),
  ];
}

/** Returns the event that helm-controller emits after an upgrade. */
export function upgradedHelmRelease(
  { name, namespace }: { name: string; namespace: string },
  chart: string,
  now: Date,
): FluxEvent {
  const group = 'helm.toolkit.fluxcd.io';
  return {
    involvedObject: {
      kind: 'HelmRelease',
      namespace,
      name,
      uid: '6d1c0b0e-53b7-4f63-8f0e-35c1c3f0a0aa',
      apiVersion: `${group}/v2`,
      resourceVersion: '48214',
    },
    severity: 'info',
    timestamp: kubernetesTime(now),
    message: `Helm upgrade succeeded for release ${namespace}/${name}.v7 with chart podinfo@${chart}`,
    reason: 'UpgradeSucceeded',
    metadata: {
      [`${group}/app-version`]: chart,
      [`${group}/revision`]: chart,
      [`${group}/token`]: `sha256:${'c'.repeat(64)}`,
    },
    reportingController: 'helm-controller',
    reportingInstance: 'helm-controller-5f97d9d5f-x2vpl',
  };
}

/**
 * Simulates the notification controller with the documented Alerts, Provider
 * and Secret. Returns undefined if no Alert matches the event.
 */
export function forwardedByFlux(
  objects: ClusterObject[],
  event: FluxEvent,
): Notification | undefined {
  const { kind, name, namespace, apiVersion } = event.involvedObject;
  const alert = objects
    .filter(object => object.kind === 'Alert')
    .find(({ metadata, spec }) =>
      spec.eventSources.some(
        (source: { kind: string; name: string; namespace?: string }) =>
          source.kind === kind &&
          (source.name === '*' || source.name === name) &&
          (source.namespace ?? metadata.namespace) === namespace,
      ),
    );
  if (!alert) {
    return undefined;
  }
  const provider = find(objects, 'Provider', alert.spec.providerRef.name);
  const secret = find(objects, 'Secret', provider.spec.secretRef.name);
  assertEventsUrl(provider.spec.address);
  if (provider.spec.type !== 'generic-hmac') {
    throw new Error('The Provider must be generic-hmac, which signs requests.');
  }
  const [group] = apiVersion.split('/');
  const entries = Object.entries(event.metadata ?? {}).filter(
    ([key]) => key !== `${group}/token`,
  );
  const metadata = Object.fromEntries([
    ...withoutPrefix(entries, EVENT_PREFIX),
    ...Object.entries<string>(alert.spec.eventMetadata ?? {}),
    ...withoutPrefix(entries, `${group}/`),
  ]);
  const body = goJson({ ...event, metadata });
  const signature = createHmac('sha256', secret.stringData!.token)
    .update(body)
    .digest('hex');
  return {
    headers: {
      'Content-Type': 'application/json',
      'Gotk-Component': event.reportingController,
      ...parse(secret.stringData!.headers),
      'X-Signature': `sha256=${signature}`,
    },
    body,
  };
}

function withoutPrefix(
  entries: Array<[string, string]>,
  prefix: string,
): Array<[string, string]> {
  return entries
    .filter(([key]) => key.startsWith(prefix))
    .map(([key, value]) => [key.slice(prefix.length), value]);
}

/** Serializes like Go, which escapes `<`, `>` and `&` in JSON. */
function goJson(value: unknown): string {
  return JSON.stringify(value).replace(
    /[<>&]/g,
    character => `\\u00${character.charCodeAt(0).toString(16)}`,
  );
}
