import {
  Artifact,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  declaredOrigin,
  describeMissingArtifacts,
  displayVersion,
  includesArtifact,
  listMissingArtifacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { isDeepStrictEqual } from 'node:util';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { changeFreight } from '../../../planner/pass/state/freight';
import { changePipeline } from '../../changePipeline';
import { findFreight } from '../../lookup';
import { completeFreight } from './completeFreight';
import { withConfirmedDetails } from './sameVersion';
import { PipelineAccess } from '../../PipelineAccess';
import { EngineSnapshot } from '../../administration/rules';

/** The answers of the artifacts' sources to whether they exist. */
export interface LookupResults {
  /** Each image has its digest. */
  found: Artifact[];
  missing: Artifact[];
  failed?: Array<{ artifact: Artifact; error: Error }>;
}

/**
 * Lists the artifacts to stop waiting for: those that exist, and those whose source refuses
 * the lookup and so would never confirm the push. After a temporary error, the wait continues.
 */
function listSettled({ found, failed = [] }: LookupResults): Artifact[] {
  return [
    ...found,
    ...failed.filter(it => isTerminal(it.error)).map(it => it.artifact),
  ];
}

/** Updates which artifacts of freight are missing, and notes a change in the timeline. */
export function withLookups(
  snapshot: EngineSnapshot,
  id: string,
  results: LookupResults,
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
      includesArtifact([...before, ...results.missing], it) &&
      !includesArtifact(listSettled(results), it),
  );
  const keys = artifacts.map(({ kind, name }) => ({ kind, name }));
  if (isDeepStrictEqual(keys, before)) {
    return snapshot;
  }
  const isComplete = keys.length === 0;
  const update = isComplete
    ? undefined
    : { since: at, ...freight.missing, artifacts: keys };
  const refusal = results.failed?.find(it =>
    includesArtifact(before, it.artifact),
  );
  const outcome = refusal
    ? `can no longer be looked up, so promotions do not wait for them. ${refusal.error.message}`
    : 'were found.';
  return appendTimeline(changeFreight(snapshot, id, { missing: update }), {
    at,
    kind: 'origin.noted',
    actor: `origin:${declaredOrigin(freight)}`,
    freight: id,
    message: isComplete
      ? `The missing artifacts of ${displayVersion(freight)} ${outcome}`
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

/** Ends the wait for the artifacts that now exist or cannot be looked up, and adds digests. */
export async function recordLookups(
  access: PipelineAccess,
  pipelineId: string,
  freight: Freight,
  result: { lookups?: LookupResults; confirmed?: Artifact[] },
): Promise<void> {
  const { lookups, confirmed = [] } = result;
  const missing = freight.missing?.artifacts ?? [];
  if (
    !lookups ||
    !listSettled(lookups).some(it => includesArtifact(missing, it))
  ) {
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
      const completed = completeFreight(snapshot, id, { artifacts, madeAt });
      const next = withLookups(completed, id, lookups, now.toISOString());
      return { next, result: undefined };
    },
    { freight: [freight.id] },
  );
}
