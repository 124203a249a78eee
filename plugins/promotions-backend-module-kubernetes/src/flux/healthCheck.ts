import { commitOf } from '@promotions/backstage-plugin-promotions-common/internal';
import { freightMatchesRevision } from '@promotions/backstage-plugin-promotions-common';
import { HealthCheck } from '@promotions/backstage-plugin-promotions-node';
import {
  fluxAliases,
  pickSet,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { blockingCheck } from '../gitops/healthCheck';
import { ReconcileContext } from './context';
import { FluxObject } from './objects';
import { fluxState } from './state';

/**
 * Builds the check that blocks verification until the applied revision is
 * healthy. Returns undefined for a HelmRelease that may still be the previous
 * release.
 *
 * @param found - where the step found the promoted commit: in the object's own
 * revision, or in the Kustomization that applies it
 */
export function healthCheckOf(
  object: FluxObject,
  found: { inObject: boolean; inOwner?: string },
  context: ReconcileContext,
): HealthCheck | undefined {
  const { cluster, namespace, kind, name } = context.config;
  const { applied = {}, attempt, report } = fluxState(kind, object);
  const isCommit =
    kind === 'Kustomization' && commitOf(applied.revision ?? '') !== undefined;
  const aliases = fluxAliases(applied.revision);
  // Check only the revisions that match the promoted freight. Any other, such
  // as an unrelated chart version, would be reported as drift.
  const matching = context.freight.flatMap(
    freight =>
      Object.keys(applied).find(key =>
        [applied[key], aliases?.[applied[key]]].some(
          revision => revision && freightMatchesRevision(freight, revision),
        ),
      ) ?? [],
  );
  const isBuiltFromCommit =
    !isCommit &&
    matching.length === 0 &&
    commitOf(applied.originRevision ?? '');
  const commitKey = isBuiltFromCommit
    ? 'originRevision'
    : isCommit && 'revision';
  const pinned =
    commitKey && found.inObject ? [commitKey] : [...new Set(matching)];
  const isIdentified = pinned.length > 0 || found.inObject || found.inOwner;
  if (kind === 'HelmRelease' && !isIdentified) {
    return undefined;
  }
  return blockingCheck('flux', object, context, {
    cluster,
    namespace,
    kind,
    name,
    revisionFrom: isCommit ? ['revision'] : pinned,
    promoted: {
      revisions: pinned.map(key => applied[key]),
      ...pickSet({
        attempt: report.status !== 'True' && attempt,
        // A Kustomization has a revision of its own to report.
        reportAs:
          kind === 'HelmRelease' && pinned.length === 0 && found.inOwner,
        hasParent: found.inObject && found.inOwner !== undefined,
      }),
    },
  });
}
