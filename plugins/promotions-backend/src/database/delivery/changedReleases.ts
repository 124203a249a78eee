import {
  finalStages,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  listReleasedVersions,
  ReleasedVersion,
} from '../../planner/delivery/releases';
import { toMillis } from '../sql/rows';
import { ChangedRelease } from '../types';
import { listExternalReleases } from './externalReleases';
import { listSubjects } from './subjects';

/** Lists the released versions whose progress differs between two snapshots, oldest first. */
export function listChangedReleases(
  before: PipelineSnapshot,
  after: PipelineSnapshot,
): ChangedRelease[] {
  const toState = ({ progress, isDeployment }: ReleasedVersion) =>
    JSON.stringify([progress, isDeployment]);
  const stored = new Map(
    listReleasedVersions(before).map(it => [it.key, toState(it)]),
  );
  return listReleasedVersions(after)
    .filter(it => it.isDeployment || it.progress.isReplaced)
    .filter(it => stored.get(it.key) !== toState(it))
    .flatMap(version => {
      const freight = after.freight.find(({ id }) => id === version.freight);
      return freight
        ? {
            ...version,
            origin: freight.origin,
            final: finalStages(after.pipeline).includes(version.stage),
            subjects: listSubjects(after, version),
            external: findExternalRelease(after, version),
          }
        : [];
    })
    .sort((a, b) => toMillis(a.at) - toMillis(b.at));
}

/** A release that is replaced in the pass that finds it is only in the timeline. */
function findExternalRelease(
  snapshot: PipelineSnapshot,
  { stage, freight, at }: ReleasedVersion,
): ChangedRelease['external'] {
  const current = snapshot.current.flatMap(({ external, ...entry }) =>
    external && !external.firstSighting ? { ...entry, ...external } : [],
  );
  return [...current, ...listExternalReleases(snapshot)].find(
    it => it.stage === stage && it.freight === freight && it.since === at,
  );
}
