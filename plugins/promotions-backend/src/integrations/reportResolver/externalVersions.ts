import {
  commitOf,
  mainOrigins,
  ReportedPlace,
  ResolvedRevision,
  resolveRevision,
  splitImage,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  listPipelineImages,
  newestImageFirst,
  Observed,
} from './runningImages';

/**
 * Names the version of each origin in an external stage: by git at the reported
 * commit, else by the origin's image, else by the revision of its chart.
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
    // A second workload may keep an older image.
    const [image] = listPipelineImages(observed, place.stage, sample).sort(
      newestImageFirst(snapshot),
    );
    const chart = revisions.find(it => {
      const meaning = meaningOf(it);
      return meaning.kind === 'freight' && meaning.freight.origin === origin;
    });
    return image ?? chart ?? [];
  });
  return named.length > 0 ? [...new Set(named)] : revisions;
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
