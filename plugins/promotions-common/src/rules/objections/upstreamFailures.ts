import { verificationFailedAt } from '../../execution/lifecycle';
import { compareInstants } from '../../lib/time/instant';
import { FreightWithStatus, isControlFlow, Stage } from '../../model';
import { requestFor } from '../../versions';
import { upstreamsOf } from '../availability/upstreams';
import { failedFreightIds } from '../lookup/lists';
import { SnapshotIndex } from '../lookup/SnapshotIndex';

interface UpstreamFailure {
  stage: string;
  at: string;
}

/**
 * Returns the earlier stages that verified the freight and have failed it since,
 * if the stage's availability strategy is no longer met without them.
 */
export function upstreamFailures(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): UpstreamFailure[] {
  return failedFreightIds(index.snapshot.runs).has(freight.id)
    ? findFailuresBefore(index, stage, freight, new Map())
    : [];
}

/** @param visited - the results by stage, because several paths can lead to one */
function findFailuresBefore(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
  visited: Map<string, UpstreamFailure[]>,
): UpstreamFailure[] {
  const { verifiedIn, clearedFor } = freight.status;
  const request = requestFor(stage, freight);
  if (
    !request ||
    request.sources.direct ||
    Object.hasOwn(clearedFor, stage.name)
  ) {
    return [];
  }
  const findIn = (name: string): UpstreamFailure[] => {
    const run = index.newestRun(name, freight.id);
    const at = run && verificationFailedAt(run);
    const upstream = index.stage(name);
    if (at || !upstream) {
      return at ? [{ stage: name, at }] : [];
    }
    // If staging verified the freight after dev had failed it, that is the later
    // result. A control-flow stage tests nothing, so it outweighs no failure.
    return findFailuresBefore(index, upstream, freight, visited).filter(
      failure =>
        isControlFlow(upstream) ||
        compareInstants(failure.at, verifiedIn[name].verifiedAt) >= 0,
    );
  };
  const { stages, required } = upstreamsOf(request);
  const verified = stages.filter(name => Object.hasOwn(verifiedIn, name));
  const failures = verified.map(name => {
    visited.set(name, visited.get(name) ?? findIn(name));
    return visited.get(name)!;
  });
  const passing = failures.filter(({ length }) => length === 0);
  return verified.length >= required && passing.length < required
    ? [...new Set(failures.flat())]
    : [];
}
