import {
  Freight,
  FreightWithStatus,
  Stage,
  TargetState,
  compareFreight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  desiredStatesOf,
  fullImageName,
  ImageComparer,
  listImageComparers,
  PipelineSnapshot,
  reportAbout,
  reportExpecting,
  requestFor,
  requireFreight,
  selectsVersion,
  snapshotIndex,
  splitImage,
  versionScorer,
  withoutScheme,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { SeenDeployment } from '@promotions/backstage-plugin-promotions-node';

export type ListedImages = Pick<SeenDeployment, 'images' | 'workloads'>;

/** The result of comparing the images of a target with a version. */
export type ImageVerdict =
  | {
      kind: 'contradicted';
      image: string;
      freight: string;
      isOverridden?: boolean;
    }
  | { kind: 'undecided' | 'confirmed' | 'mixed' | 'unconfirmed' };

/** The first that applies to any image applies to the version. */
const PRECEDENCE: Array<ImageVerdict['kind']> = [
  'contradicted',
  'undecided',
  'mixed',
  'confirmed',
  'unconfirmed',
];

export interface Observed {
  snapshot: PipelineSnapshot;
  place: { stage: string; target?: string };
  listed: ListedImages;
  now: Date;
}

/**
 * Checks whether a target that reports the commit of some versions also runs
 * them, which it does not after `kubectl rollout undo`.
 *
 * @returns undefined if they have no images
 */
export function checkImages(
  observed: Observed,
  versions: FreightWithStatus[],
): ImageVerdict | undefined {
  const rank = ({ kind }: ImageVerdict) => PRECEDENCE.indexOf(kind);
  return versions
    .flatMap(freight =>
      comparersOf(observed, freight).map(compare =>
        checkImage(observed, freight, compare),
      ),
    )
    .sort((a, b) => rank(a) - rank(b))
    .at(0);
}

/**
 * Like `checkImages`, without the other versions of the pipeline. Returns `mixed`
 * for any image that only they could explain.
 */
export function matchImagesExactly(
  facts: Pick<PipelineSnapshot, 'desiredStates'>,
  stage: string,
  { images = [], workloads }: ListedImages,
  versions: Freight[],
): 'confirmed' | 'unconfirmed' | 'mixed' | undefined {
  const known = { freight: versions, desired: desiredStatesOf(facts, stage) };
  const comparers = versions.flatMap(freight =>
    listImageComparers(known, freight, { mayBeDerived: false }),
  );
  const all = [...images, ...(workloads?.applied ?? [])];
  if (comparers.some(compare => all.some(it => compare(it) === 'other'))) {
    return 'mixed';
  }
  if (comparers.length === 0) {
    return undefined;
  }
  return comparers.some(compare => images.map(compare).some(selectsVersion))
    ? 'confirmed'
    : 'unconfirmed';
}

/**
 * Returns the listed images that are any version of what a stage takes.
 *
 * @param sample - Optional. Defaults to any freight that the stage requests.
 */
export function listPipelineImages(
  observed: Observed,
  stage: Stage,
  sample = observed.snapshot.freight.find(it => requestFor(stage, it)),
): string[] {
  return sample ? relatedImages(observed, sample) : subscribedImages(observed);
}

function relatedImages(observed: Observed, freight: Freight): string[] {
  const comparers = comparersOf(observed, freight);
  return (observed.listed.images ?? []).filter(image =>
    comparers.some(compare => compare(image) !== 'unrelated'),
  );
}

/** Like `relatedImages`, for a pipeline that has no version yet. */
function subscribedImages({ snapshot, listed }: Observed): string[] {
  const repositories = snapshot.pipeline.origins
    .flatMap(({ subscriptions }) => subscriptions)
    .filter(({ uses }) => uses === 'image')
    .map(({ config }) =>
      fullImageName(withoutScheme(String(config.repository))),
    );
  return (listed.images ?? []).filter(image =>
    repositories.includes(fullImageName(splitImage(image).repository)),
  );
}

function checkImage(
  { snapshot, place, listed: { images = [], workloads }, now }: Observed,
  { id, status }: FreightWithStatus,
  compare: ImageComparer,
): ImageVerdict {
  const isOwn = (image: string) => selectsVersion(compare(image));
  const {
    applied = [],
    appliedAt = '',
    terminatingUntil = '',
  } = workloads ?? {};
  const isListed = images.some(isOwn);
  const isApplied = applied.some(isOwn);
  // The manifests can keep another version for a second workload.
  const [other] = (
    isApplied
      ? images.filter(it => !applied.includes(it))
      : [...applied, ...images]
  )
    .filter(image => compare(image) === 'other')
    .sort(newestImageFirst(snapshot));
  const state = snapshot.targets.find(
    it => it.stage === place.stage && it.target === place.target,
  );
  const markedAt = status.rolledBackFrom?.[place.stage]?.at ?? '';
  const staysUndone =
    workloads?.isOutOfSync &&
    // An external stage expects no version.
    (reportExpecting(state, id) ??
      snapshotIndex(snapshot).stage(place.stage)?.external) &&
    Date.parse(markedAt) > Date.parse(appliedAt);
  if (!other) {
    const withoutPods = staysUndone ? 'undecided' : 'unconfirmed';
    return { kind: isListed ? 'confirmed' : withoutPods };
  }
  const last = state && reportAbout(state, id);
  const isOverridden =
    applied.length > 0 &&
    !isApplied &&
    !wasDeployed(snapshot, state, { stage: place.stage, freight: id });
  const contradicted = {
    kind: 'contradicted',
    image: other,
    freight: id,
    ...(isOverridden && { isOverridden }),
  } as const;
  if (!workloads?.isOutOfSync) {
    // The workloads are as git has them, so other images are those of old pods.
    const hasNoPods =
      applied.length > 0 ? isApplied : workloads?.hasFinishedPods;
    return isListed || hasNoPods
      ? { kind: isListed ? 'mixed' : 'unconfirmed' }
      : contradicted;
  }
  // It was set in the cluster, and no pod has the version of the last sync any more.
  if (isListed && !images.includes(other) && !workloads.hasFinishedPods) {
    return { kind: 'confirmed' };
  }
  // An unapplied commit explains OutOfSync, if the images are as they were.
  const kind = isListed ? 'mixed' : 'unconfirmed';
  if (
    workloads.isBehind &&
    last?.phase === 'Succeeded' &&
    (last.imageMatch ?? 'mixed') === kind
  ) {
    return { kind };
  }
  // If an earlier report confirmed the version, the other image cannot be that of
  // a finished pod, because such a pod does not come back.
  if (!isListed || staysUndone || last?.imageMatch === 'confirmed') {
    return contradicted;
  }
  if (workloads.hasFinishedPods) {
    return { kind };
  }
  return now.getTime() < Date.parse(terminatingUntil)
    ? { kind: 'undecided' }
    : contradicted;
}

/** Whether the target has run the version, even if that failed. */
function wasDeployed(
  { runs }: PipelineSnapshot,
  state: TargetState | undefined,
  { stage, freight }: { stage: string; freight: string },
): boolean {
  const drift = reportExpecting(state, freight);
  if (drift) {
    return drift.imageMatch !== 'overridden';
  }
  const last = state && reportAbout(state, freight);
  // Syncing a manual change replaces the release's report with a `Started` one. In
  // that case, check whether the version was running before, or had a failed run.
  return last?.phase === 'Started'
    ? last.running === freight ||
        runs.some(
          it =>
            it.stage === stage &&
            it.freight === freight &&
            it.state === 'Failed',
        )
    : last !== undefined;
}

/** Sorts newest first, because older images more likely belong to finished pods. */
export function newestImageFirst({ freight }: PipelineSnapshot) {
  return (a: string, b: string) => {
    const [first, second] = [a, b].map(image =>
      freight.find(versionScorer(image)),
    );
    return first && second
      ? compareFreight(first, second)
      : b.localeCompare(a, 'en', { numeric: true });
  };
}

/** Returns one function for each image of the freight. */
function comparersOf(
  { snapshot, place, listed }: Observed,
  freight: Freight,
): ImageComparer[] {
  requireFreight(snapshot, { revisions: listed.images });
  const desired = desiredStatesOf(snapshot, place.stage);
  return listImageComparers({ freight: snapshot.freight, desired }, freight);
}
