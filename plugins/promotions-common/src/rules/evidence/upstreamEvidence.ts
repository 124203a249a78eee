import { own } from '../../lib/own';
import {
  EvidenceGap,
  FreightWithStatus,
  isControlFlow,
  Stage,
} from '../../model';
import { requestFor } from '../../versions';
import { upstreamsOf } from '../availability/upstreams';
import { SnapshotIndex } from '../lookup/SnapshotIndex';
import { findUnhealthyStages } from '../objections/upstreamHealth';
import { assessEvidence } from './assessEvidence';

/** An `idle` gap is `starting` or `failing` once the stage has been scaled up. */
export type UpstreamGap = EvidenceGap | 'starting' | 'failing';

const NOT_RUN = 'is not known to have run, because';

/** Each follows the version's name in a sentence. They name no stage, because the reader may not be allowed to view it. */
const PREDICATES: Record<UpstreamGap, string> = {
  idle: `${NOT_RUN} an earlier stage is scaled to zero`,
  starting: `${NOT_RUN} its pods in an earlier stage are not yet known to be ready`,
  failing: `${NOT_RUN} its pods have been failing in an earlier stage`,
  unwatched: `${NOT_RUN} nothing watches its deployment in an earlier stage`,
  oldPods:
    'has not replaced the previous version in every workload of an earlier stage',
};

interface UnprovenVerification {
  stage: Stage;
  gap: EvidenceGap;
}

/**
 * Finds why too few upstream stages show that the freight has run. Undefined if
 * the stage has verified it itself, or if its policy accepts that gap.
 */
export function findUpstreamGap(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): { gap: UpstreamGap; predicate: string } | undefined {
  const { verifiedIn } = freight.status;
  if (!isUnproven(freight) || Object.hasOwn(verifiedIn, stage.name)) {
    return undefined;
  }
  const policy = own(index.snapshot.autoPromotion, stage.name);
  const isAccepted = {
    // An idle stage does not block a version that has run elsewhere.
    idle: policy?.allowIdleUpstream || hasRun(index, freight),
    unwatched: policy?.allowUnwatchedUpstream,
    oldPods: false,
  };
  const [first] = listUnproven(index, stage, freight, it => !isAccepted[it]);
  if (!first) {
    return undefined;
  }
  const gap =
    first.gap === 'idle'
      ? assessFirstRun(index, first.stage, freight)
      : first.gap;
  return { gap, predicate: PREDICATES[gap] };
}

/** Whether any stage has verified the freight without evidence. */
export function isUnproven({ status }: FreightWithStatus): boolean {
  return Object.values(status.verifiedIn).some(({ unproven }) => unproven);
}

function hasRun(index: SnapshotIndex, { status }: FreightWithStatus): boolean {
  return Object.entries(status.verifiedIn).some(([name, { unproven }]) => {
    const stage = index.stage(name);
    return !unproven && stage && !isControlFlow(stage);
  });
}

/** Lists nothing if the stage's availability strategy is met without the unproven verifications. */
function listUnproven(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
  counts: (gap: EvidenceGap) => boolean,
): UnprovenVerification[] {
  const { verifiedIn, clearedFor } = freight.status;
  const request = requestFor(stage, freight);
  if (
    !request ||
    request.sources.direct ||
    Object.hasOwn(clearedFor, stage.name)
  ) {
    return [];
  }
  const { stages, required } = upstreamsOf(request);
  const results = stages
    .filter(name => Object.hasOwn(verifiedIn, name))
    .flatMap(name => index.stage(name) ?? [])
    .map(upstream => {
      // It deploys nothing, so it passes on what the stages before it have shown.
      if (isControlFlow(upstream)) {
        return listUnproven(index, upstream, freight, counts);
      }
      const { unproven, evidenceGap: gap = 'idle' } = verifiedIn[upstream.name];
      return unproven && counts(gap) ? [{ stage: upstream, gap }] : [];
    });
  return results.filter(it => it.length === 0).length < required
    ? results.flat()
    : [];
}

function assessFirstRun(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): UpstreamGap {
  // A version whose pods have failed stays `failing`, even if the stage is then scaled to zero.
  if (
    index.newestRun(stage.name, freight.id)?.recovery ||
    findUnhealthyStages(index, freight).includes(stage.name)
  ) {
    return 'failing';
  }
  const evidence =
    Object.hasOwn(freight.status.currentlyIn, stage.name) &&
    assessEvidence(index.snapshot, stage, [freight.id]);
  return evidence && 'gap' in evidence && evidence.isStarting
    ? 'starting'
    : 'idle';
}
