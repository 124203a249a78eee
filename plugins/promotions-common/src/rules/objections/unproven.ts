import { own } from '../../lib/own';
import { compareInstants } from '../../lib/time/instant';
import { FreightWithStatus, Stage } from '../../model';
import { SnapshotIndex } from '../lookup/SnapshotIndex';
import { readServing, readVersionFacts } from '../../serving';
import { findUnhealthyStages, listAllUpstreams } from './upstreamHealth';

/**
 * Finds when a direct or indirect upstream stage first verified freight that has
 * not run anywhere. Undefined if the freight has run, if the stage itself has
 * verified it, or if the stage's policy sets `allowIdleUpstream`.
 *
 * It is not an `ObjectionKind`, because those become warnings of a decision, and
 * the command line of 1.4 fails on an unknown kind of warning.
 */
export function findUnprovenSince(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): string | undefined {
  const { verifiedIn } = freight.status;
  if (
    !isUnproven(freight) ||
    Object.hasOwn(verifiedIn, stage.name) ||
    own(index.snapshot.autoPromotion, stage.name)?.allowIdleUpstream
  ) {
    return undefined;
  }
  return listAllUpstreams(index, stage, freight)
    .flatMap(name => own(verifiedIn, name) ?? [])
    .filter(({ unproven }) => unproven)
    .map(({ verifiedAt }) => verifiedAt)
    .sort(compareInstants)
    .at(0);
}

/** Whether the freight was verified without pods, and has not run in any stage. */
export function isUnproven({ status }: FreightWithStatus): boolean {
  return Object.values(status.verifiedIn).some(({ unproven }) => unproven);
}

/** How far the first run of an unproven version has come. */
export type FirstRun = 'idle' | 'starting' | 'failing';

/** Reads the stages that have verified the freight without pods, and still have it. */
export function assessFirstRun(
  index: SnapshotIndex,
  freight: FreightWithStatus,
): FirstRun {
  const { currentlyIn, verifiedIn } = freight.status;
  const awake = Object.keys(currentlyIn)
    .filter(name => own(verifiedIn, name)?.unproven)
    .flatMap(name => index.stage(name) ?? [])
    .map(stage => readVersionFacts(index.snapshot, stage))
    .filter(facts =>
      readServing(facts).facts.some(
        it => it.workloads.length > 0 && !it.isIdle,
      ),
    );
  // Scaling the pods away does not end their failure.
  const hasCrashed = Object.keys(verifiedIn).some(
    name => index.newestRun(name, freight.id)?.recovery,
  );
  if (hasCrashed || findUnhealthyStages(index, freight).length > 0) {
    return 'failing';
  }
  return awake.length > 0 ? 'starting' : 'idle';
}

/** The sentences name no stage, because the reader may not be allowed to view it. */
export const FIRST_RUN_CAUSES: Record<FirstRun, string> = {
  idle: 'an earlier stage verified it without pods',
  starting: 'its pods in an earlier stage are not yet known to be ready',
  failing: 'its pods have been failing in an earlier stage',
};
