import {
  commitOf,
  mainOrigins,
  splitImage,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { FreightWithStatus } from '@promotions/backstage-plugin-promotions-common';
import {
  isPromotedTo,
  ReportedPlace,
  ResolvedRevision,
  resolveRevision,
} from '../../planner/pass/deployments/resolveRevision';
import {
  checkImages,
  listPipelineImages,
  newestImageFirst,
  Observed,
} from './runningImages';

/**
 * Names the version of each origin where the workloads' images are known: by git at
 * the reported commit, else by the origin's image, else by the revision of its chart.
 *
 * @param observed - lists the images that the workloads were given
 */
export function identifyVersions(
  observed: Observed,
  place: ReportedPlace,
  revisions: string[],
): string[] {
  const { snapshot } = observed;
  const meaningOf = (it: string) => resolveRevision(snapshot, place, it);
  if (revisions.some(it => commitOf(it) && hasVersion(meaningOf(it)))) {
    return revisions;
  }
  const named = mainOrigins(place.stage.freight).flatMap(origin => {
    const sample = snapshot.freight.find(it => it.origin === origin);
    const image = chooseImage(observed, place, sample);
    const chart = revisions.find(it => {
      const meaning = meaningOf(it);
      return meaning.kind === 'freight' && meaning.freight.origin === origin;
    });
    return image ?? chart ?? [];
  });
  return named.length > 0 ? [...new Set(named)] : revisions;
}

/**
 * Chooses the image that represents an origin: normally the newest, because a
 * second workload may keep an older one. If a promoted version has several images
 * and one has not arrived, the image that runs in its place is chosen.
 */
function chooseImage(
  observed: Observed,
  { stage }: ReportedPlace,
  sample: FreightWithStatus | undefined,
) {
  const { snapshot } = observed;
  const all = listPipelineImages(observed, stage, sample).sort(
    newestImageFirst(snapshot),
  );
  const promoted = snapshot.freight.filter(
    it =>
      !stage.external &&
      it.origin === sample?.origin &&
      isPromotedTo(snapshot, stage, it.id),
  );
  const verdict = checkImages(observed, promoted);
  return verdict?.kind === 'contradicted' && promoted.length === 1
    ? verdict.image
    : all.at(0);
}

/** Whether the version fields or an image name a version that the pipeline lacks. */
export function namesUnknownVersion(
  meaning: ResolvedRevision,
  revision: string,
): boolean {
  const isImage = !commitOf(revision) && splitImage(revision).tag !== undefined;
  return meaning.kind === 'unknown' && (hasVersion(meaning) || isImage);
}

function hasVersion(meaning: ResolvedRevision): boolean {
  return (
    meaning.kind === 'freight' ||
    (meaning.kind === 'unknown' && meaning.value !== undefined)
  );
}
