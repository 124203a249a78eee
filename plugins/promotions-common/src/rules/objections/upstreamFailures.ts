import { verificationFailedAt } from '../../execution/lifecycle';
import { FreightWithStatus, isControlFlow, Stage } from '../../model';
import { requestFor } from '../../versions';
import { upstreamsOf } from '../availability/upstreams';
import { SnapshotIndex } from '../lookup/SnapshotIndex';

/**
 * Returns the upstreams that verified the freight and have failed it since, if
 * the stage's availability strategy is no longer met without them.
 */
export function upstreamFailures(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): Array<{ stage: string; at: string }> {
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
  const verified = stages.filter(name => Object.hasOwn(verifiedIn, name));
  const failures = verified.map(name => {
    const upstream = index.stage(name);
    // A control-flow stage only passes on what its own upstreams have verified.
    if (upstream && isControlFlow(upstream)) {
      return upstreamFailures(index, upstream, freight);
    }
    const run = index.newestRun(name, freight.id);
    const at = run && verificationFailedAt(run);
    return at ? [{ stage: name, at }] : [];
  });
  const passing = failures.filter(({ length }) => length === 0);
  return verified.length >= required && passing.length < required
    ? failures.flat()
    : [];
}
