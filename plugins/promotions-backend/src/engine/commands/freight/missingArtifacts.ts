import {
  Artifact,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  appendTimeline,
  changeFreight,
  declaredOrigin,
  describeMissingArtifacts,
  displayVersion,
  includesArtifact,
  listMissingArtifacts,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { isDeepStrictEqual } from 'node:util';
import {
  changePipeline,
  EngineSnapshot,
  PipelineAccess,
} from '../../changePipeline';
import { findFreight } from '../../lookup';
import { withConfirmedDetails } from './sameVersion';

/** The artifacts whose sources have said whether they exist. */
export interface ArtifactLookups {
  found: Artifact[];
  missing: Artifact[];
}

/** Updates which artifacts of freight are missing, and notes a change in the timeline. */
export function withLookups(
  snapshot: EngineSnapshot,
  id: string,
  { found, missing }: ArtifactLookups,
  at: string,
): EngineSnapshot {
  const freight = snapshot.freight.find(it => it.id === id);
  // The withdrawal of a deleted artifact has its own rules.
  if (!freight || freight.withdrawn) {
    return snapshot;
  }
  const before = freight.missing?.artifacts ?? [];
  const artifacts = freight.artifacts.filter(
    it =>
      includesArtifact([...before, ...missing], it) &&
      !includesArtifact(found, it),
  );
  const keys = artifacts.map(({ kind, name }) => ({ kind, name }));
  if (isDeepStrictEqual(keys, before)) {
    return snapshot;
  }
  const isComplete = keys.length === 0;
  const update = isComplete
    ? undefined
    : { since: at, ...freight.missing, artifacts: keys };
  return appendTimeline(changeFreight(snapshot, id, { missing: update }), {
    at,
    kind: 'origin.noted',
    actor: `origin:${declaredOrigin(freight)}`,
    freight: id,
    message: isComplete
      ? `The missing artifacts of ${displayVersion(freight)} were found.`
      : describeMissingArtifacts(artifacts),
  });
}

/** Lets every stage take freight without its missing artifacts. */
export function withMissingAllowed(
  snapshot: EngineSnapshot,
  id: string,
  { at, actor }: { at: string; actor: string },
): EngineSnapshot {
  const freight = snapshot.freight.find(it => it.id === id);
  if (!freight || listMissingArtifacts(freight).length === 0) {
    return snapshot;
  }
  const missing = { ...freight.missing!, allowedBy: actor };
  return appendTimeline(changeFreight(snapshot, id, { missing }), {
    at,
    kind: 'freight.updated',
    actor,
    freight: id,
    message: `${displayVersion(
      freight,
    )} may be promoted without its missing artifacts.`,
    data: {},
  });
}

/** Ends the wait for the artifacts that now exist, and adds their digests. */
export async function recordFoundArtifacts(
  access: PipelineAccess,
  pipelineId: string,
  freight: Freight,
  result: { lookups?: ArtifactLookups; confirmed?: Artifact[] },
): Promise<void> {
  const { lookups, confirmed = [] } = result;
  const isFound = (it: Artifact) => includesArtifact(lookups?.found ?? [], it);
  if (!lookups || !listMissingArtifacts(freight).some(isFound)) {
    return;
  }
  await changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      const { id, artifacts, madeAt } = withConfirmedDetails(
        findFreight(snapshot, freight.id),
        confirmed,
      );
      const completed = changeFreight(snapshot, id, { artifacts, madeAt });
      const next = withLookups(completed, id, lookups, now.toISOString());
      return { next, result: undefined };
    },
    { freight: [freight.id] },
  );
}
