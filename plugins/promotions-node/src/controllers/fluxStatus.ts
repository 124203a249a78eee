import {
  AppliedChange,
  commitOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import type { SeenDeployment } from '../sources';
import { findVersionTag, FluxCause } from './fluxCause';

const text = z.string().default('');

const condition = z.looseObject({
  type: z.string(),
  status: z.string(),
  reason: text,
  message: text,
});

/** An entry in the history of a HelmRelease or, with `metadata`, of a Kustomization. */
const release = z.looseObject({
  version: z.number().default(0),
  status: text,
  chartVersion: text,
  appVersion: text,
  ociDigest: text,
  digest: text,
  configDigest: text,
  lastDeployed: text,
  firstReconciled: text,
  lastReconciled: text,
  lastReconciledStatus: text,
  metadata: z.record(z.string(), z.string()).optional(),
});

export const fluxStatus = z
  .looseObject({
    conditions: z.array(condition).default([]),
    lastAttemptedRevision: text,
    lastAppliedRevision: text,
    lastAppliedOriginRevision: text,
    history: z.array(release).default([]),
    failures: z.number().default(0),
    installFailures: z.number().default(0),
    upgradeFailures: z.number().default(0),
  })
  .prefault({});

export type Status = z.output<typeof fluxStatus>;

export type FluxHistoryEntry = z.output<typeof release>;

/**
 * The interpreted status of a Kustomization or HelmRelease. The cause is that of
 * the latest attempt, and never `remediated`: it is the failure before that.
 */
export interface FluxReading extends FluxCause {
  /** The revisions whose manifests are in the cluster, ready or not. Absent if unknown. */
  applied?: Record<string, string>;
  /** Set if their workloads were not ready when Flux last checked them. */
  unhealthy?: FluxCause;
  /** Set while Flux waits for the workloads of the revision that it has just applied. */
  isChecking?: boolean;
  /** The last changes of the manifests, oldest first. */
  changes?: AppliedChange[];
  deployment?: Pick<SeenDeployment, 'phase' | 'applied' | 'diagnosis'> & {
    /**
     * Keyed as in event metadata. A failure omits revisions that are already
     * running.
     */
    revisions: Record<string, string>;
    /** The artifact was built from a commit that the status does not name. */
    isOriginUnknown?: boolean;
  };
}

/**
 * Maps the digest of an artifact to its version tag, and that to the commit that
 * it was built from. The digest is that of the manifests, which differs from
 * the digest of an image with the same tag.
 */
export function fluxAliases(
  revision = '',
  origin = '',
): SeenDeployment['aliases'] {
  const tag = findVersionTag(revision);
  const aliases = {
    ...(tag && { [revision]: tag }),
    ...(commitOf(origin) &&
      !commitOf(revision) && { [tag ?? revision]: origin }),
  };
  return Object.keys(aliases).length > 0 ? aliases : undefined;
}

export function present(
  revisions: Record<string, string | undefined>,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(revisions).flatMap(([key, value]) =>
      value ? [[key, value]] : [],
    ),
  );
}
