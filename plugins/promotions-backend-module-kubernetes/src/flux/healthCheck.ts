import {
  commitOf,
  freightMatchesRevision,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { HealthCheck } from '@promotions/backstage-plugin-promotions-node';
import { createHash } from 'node:crypto';
import { ReconcileContext } from './context';
import { FluxObject } from './objects';
import { fluxState } from './state';

const MAX_TYPE_NAME_LENGTH = 48;

/**
 * The check that holds verification back until the applied revision is healthy.
 *
 * @param found - where the step found the promoted commit: in the object's own
 * revision, or in the Kustomization that applies it
 */
export function healthCheckOf(
  object: FluxObject,
  found: { inObject: boolean; inOwner?: string },
  context: ReconcileContext,
): HealthCheck {
  const { cluster, namespace, kind, name } = context.config;
  const { applied = {} } = fluxState(kind, object);
  const isCommit =
    kind === 'Kustomization' && commitOf(applied.revision ?? '') !== undefined;
  // A chart version that names no freight would be reported as drift.
  const matching = context.freight.flatMap(
    freight =>
      Object.keys(applied).find(key =>
        freightMatchesRevision(freight, applied[key]),
      ) ?? [],
  );
  const pinned =
    isCommit && found.inObject ? ['revision'] : [...new Set(matching)];
  const annotations = object.metadata.annotations ?? {};
  const annotated =
    annotations['promotions.target'] ??
    annotations['event.toolkit.fluxcd.io/promotions.target'];
  const target =
    context.target ?? context.stage.targets.find(one => one.name === annotated);
  // Objects in different clusters often have the same name.
  const suffix = createHash('sha256')
    .update([cluster, namespace, kind, name].join('/'))
    .digest('hex')
    .slice(0, 6);
  return {
    type: `Flux.${name.slice(0, MAX_TYPE_NAME_LENGTH)}.${suffix}`,
    uses: 'flux',
    with: {
      cluster,
      namespace,
      kind,
      name,
      revisionFrom: isCommit ? ['revision'] : pinned,
      promoted: {
        revisions: pinned.map(key => applied[key]),
        ...(pinned.length === 0 &&
          found.inOwner && { reportAs: found.inOwner }),
      },
    },
    target: target?.name,
    blocking: true,
  };
}
