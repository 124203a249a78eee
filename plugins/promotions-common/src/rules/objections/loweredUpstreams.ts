import { own } from '../../lib/own';
import { compareInstants } from '../../lib/time/instant';
import {
  reportExpecting,
  versionReported,
} from '../../execution/lifecycle/targetReports';
import { FreightWithStatus, Stage } from '../../model';
import { desiredStatesOf } from '../../serving/git';
import { hasUnknownVersion, targetStatesOf } from '../../serving/reports';
import { Arrived, assessMove } from '../goingBack';
import { SnapshotIndex } from '../lookup/SnapshotIndex';
import { listAllUpstreams } from './upstreamHealth';

/** Returns the earlier stages that have verified the freight, and have a lower version now. */
export function findLoweredUpstreams(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): Array<{ stage: string; at: string }> {
  const { verifiedIn, clearedFor } = freight.status;
  if (own(clearedFor, stage.name) || Object.keys(verifiedIn).length === 0) {
    return [];
  }
  return listAllUpstreams(index, stage, freight).flatMap(name => {
    const upstream = own(verifiedIn, name) && index.stage(name);
    const lowered =
      upstream &&
      listArrivals(index, upstream, freight).find(it =>
        assessMove(index.snapshot, upstream, freight, it),
      );
    return lowered ? { stage: name, at: lowered.at } : [];
  });
}

/** Lists what may have taken the freight's place: a release, a push, a commit, or a target's report. */
function listArrivals(
  index: SnapshotIndex,
  stage: Stage,
  { id, origin }: FreightWithStatus,
): Array<Arrived & { at: string }> {
  const { snapshot } = index;
  const entry = snapshot.current.find(
    it => it.stage === stage.name && it.origin === origin,
  );
  // A first sighting is not a release. For example, if the target that had the freight is
  // removed from the stage, the current version changes although nothing was deployed.
  const released =
    entry && entry.freight !== id && !entry.external?.firstSighting
      ? [{ freight: [entry.freight], at: entry.since }]
      : [];
  // A promotion changes git before its version becomes current, and may then fail.
  const pushed = index
    .promotions(stage.name)
    .flatMap(({ phase, landing, desiredState, startedAt, freight }) =>
      (phase === 'Running' ? landing : desiredState) &&
      startedAt &&
      entry?.freight === id &&
      startedAt > entry.since
        ? { freight, at: startedAt }
        : [],
    )
    .sort((a, b) => compareInstants(a.at, b.at))
    .slice(-1);
  const committed = desiredStatesOf(snapshot, stage.name).flatMap(it =>
    it.change ? { ...it, at: it.change.committedAt } : [],
  );
  const reported = targetStatesOf(stage, snapshot.targets).flatMap(state => {
    const report =
      stage.external && !entry && hasUnknownVersion(state)
        ? state
        : reportExpecting(state, id);
    return report?.drift
      ? { ...versionReported(report), at: report.receivedAt }
      : [];
  });
  return [...released, ...pushed, ...committed, ...reported];
}
