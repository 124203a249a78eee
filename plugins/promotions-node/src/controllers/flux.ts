import { z } from 'zod';

const text = z.string().default('');

const condition = z.looseObject({
  type: z.string(),
  status: z.string(),
  reason: text,
  message: text,
});

const fluxStatus = z
  .looseObject({
    conditions: z.array(condition).default([]),
    lastAttemptedRevision: text,
    lastAppliedRevision: text,
    lastAppliedOriginRevision: text,
    history: z
      .array(
        z.looseObject({
          version: z.number().default(0),
          chartVersion: text,
          appVersion: text,
          ociDigest: text,
        }),
      )
      .default([]),
  })
  .prefault({});

type Status = z.output<typeof fluxStatus>;

type Ready = z.output<typeof condition>;

/** Reasons for which a revision that was tried is not there. */
const FAILED = new Set([
  'BuildFailed',
  'HealthCheckFailed',
  'PruneFailed',
  'ReconciliationFailed',
  'InstallFailed',
  'RollbackFailed',
  'TestFailed',
  'UpgradeFailed',
]);

/** What Flux has done, or is doing, with a revision. @public */
export interface FluxOutcome {
  failed: boolean;
  /** Of the condition `Ready`, as is the message. */
  reason: string;
  message: string;
  /** By the keys that they have in the metadata of events. */
  revisions: Record<string, string>;
}

/**
 * Reads the `status` of an object, whether it is polled or watched. Undefined
 * where it says nothing of a deployment.
 *
 * @public
 */
export function fluxOutcome(
  kind: 'Kustomization' | 'HelmRelease',
  status: unknown,
): FluxOutcome | undefined {
  const { data } = fluxStatus.safeParse(status);
  const ready = data?.conditions.find(({ type }) => type === 'Ready');
  if (!data || !ready) {
    return undefined;
  }
  const { reason, message } = ready;
  const read = kind === 'Kustomization' ? ofKustomization : ofHelmRelease;
  const revisions = read(ready, data);
  return (
    revisions && { failed: FAILED.has(reason), reason, message, revisions }
  );
}

/**
 * What events of a Kustomization would have for metadata. While it reconciles
 * the revision again that it has, that says nothing.
 */
function ofKustomization(
  { status, reason }: Ready,
  {
    lastAttemptedRevision: tried,
    lastAppliedRevision: applied,
    lastAppliedOriginRevision: originRevision,
  }: Status,
): Record<string, string> | undefined {
  if (status === 'True') {
    return { revision: applied, ...(originRevision && { originRevision }) };
  }
  const isTried =
    FAILED.has(reason) || (reason === 'Progressing' && tried !== applied);
  return isTried ? { revision: tried } : undefined;
}

/** The same of a HelmRelease; the newest release is there also after a rollback. */
function ofHelmRelease(
  { status, reason }: Ready,
  { lastAttemptedRevision: tried, history }: Status,
): Record<string, string> | undefined {
  const [release] = [...history].sort((a, b) => b.version - a.version);
  const isThere = status === 'True' || reason === 'RollbackSucceeded';
  if (!isThere && !FAILED.has(reason)) {
    return undefined;
  }
  return release && (isThere || release.chartVersion === tried)
    ? {
        revision: release.chartVersion,
        ...(release.appVersion && { 'app-version': release.appVersion }),
        ...(release.ociDigest && { 'oci-digest': release.ociDigest }),
      }
    : { revision: tried };
}
