import { Freight } from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  PipelineSnapshot,
  declaredOrigin,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../planner/pass/state/appended';
import { withWithdrawal } from '../../planner/pass/state/freight';
import { TrackedArtifact } from '../../database/Store';
import { withdrawalOf } from '../../engine/withdrawal';
import { identity } from '../../engine/tracking';

/** Returns the identities of the artifacts that were withdrawn or restored. */
export function changedArtifacts(
  before: TrackedArtifact[],
  after: TrackedArtifact[],
): string[] {
  const earlier = new Set(
    before
      .filter(it => it.withdrawn !== undefined)
      .map(({ artifact }) => identity(artifact)),
  );
  return after
    .filter(
      ({ artifact, withdrawn }) =>
        earlier.has(identity(artifact)) !== (withdrawn !== undefined),
    )
    .map(({ artifact }) => identity(artifact));
}

/**
 * Updates the marks of the origin's freight that contains a changed artifact.
 * Freight is withdrawn while any of its artifacts is.
 */
export function markWithdrawals<S extends PipelineSnapshot>(
  snapshot: S,
  change: {
    origin: string;
    changed: ReadonlySet<string>;
    /** The artifacts that all subscriptions of the origin track. */
    tracked: TrackedArtifact[];
    at: string;
  },
): S {
  const { origin, changed, at } = change;
  const isAffected = (freight: Freight) =>
    declaredOrigin(freight) === origin &&
    !freight.withdrawn?.retractedBy &&
    freight.artifacts.some(artifact => changed.has(identity(artifact)));
  let next = snapshot;
  for (const freight of changed.size > 0
    ? snapshot.freight.filter(isAffected)
    : []) {
    const since = freight.withdrawn?.at ?? at;
    const withdrawn = withdrawalOf(freight.artifacts, change.tracked, since);
    if (withdrawn?.reason === freight.withdrawn?.reason) {
      continue;
    }
    const version = displayVersion(freight);
    next = appendTimeline(withWithdrawal(next, freight.id, withdrawn), {
      at,
      kind: withdrawn ? 'freight.withdrawn' : 'freight.restored',
      actor: `origin:${origin}`,
      freight: freight.id,
      message: withdrawn
        ? `${version} was removed at source. ${withdrawn.reason}`
        : `${version} is offered by its source again.`,
    });
  }
  return next;
}
