import {
  baseName,
  isRolling,
  splitImage,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  isLongRunning,
  pickSet,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { SeenWorkload } from '../workloads/pods';
import { sortImages } from '../workloads/images';
import { ApplicationState } from './state';
import { isSameResource, WorkloadList } from './workloads';

type Deployment = NonNullable<ApplicationState['deployment']>;

/** Replaces what was inferred from an Application's list of images with what its workloads have. */
export function withLiveWorkloads(
  state: ApplicationState,
  list: WorkloadList,
  live: SeenWorkload[],
): ApplicationState {
  // A workload keeps the Degraded status of its previous template for a moment.
  const isUndecided = ['Syncing', 'Settling'].includes(state.reason);
  const workloads = live
    .filter(it => isLongRunning(it.kind))
    .map(it =>
      isUndecided && it.state === 'failed'
        ? { ...it, state: 'progressing' as const }
        : it,
    );
  const images = listAll(live, it => it.images);
  const applied = (workload: SeenWorkload) =>
    findSyncedGitImages(workload, list);
  const findEdits = (all: SeenWorkload[]) =>
    listAll(all, it => it.images.filter(image => !applied(it).includes(image)));
  const { deployment, diagnosis, unhealthy = [] } = state;
  const failing = findEdits(workloads.filter(isRolling));
  const isComplete = deployment && !deployment.isIncomplete;
  return {
    ...state,
    workloads,
    images: state.reason === 'Syncing' ? state.images : images,
    isEdited: findEdits(workloads).length > 0,
    diagnosis: pickSet({
      ...diagnosis,
      unexpectedImages: isComplete && failing.length > 0 && failing,
    }),
    // Through Kubernetes, Argo CD 3 does not name the unhealthy resources.
    unhealthy:
      unhealthy.length > 0
        ? unhealthy
        : workloads.filter(it => it.state === 'failed'),
    // After a failed sync, the workloads may still have the previous version.
    ...(isComplete && {
      deployment: {
        ...deployment,
        givenImages: images,
        ...(deployment.phase === 'Succeeded' &&
          workloads.length > 0 &&
          workloads.every(it => it.state) &&
          describeImages(deployment, workloads, listAll(workloads, applied))),
      },
    }),
  };
}

/** Returns the images that git had for a workload at the reported revision. */
function findSyncedGitImages(
  workload: SeenWorkload,
  { items }: WorkloadList,
): string[] {
  const { outOfSync, images, imagesInGit } = workload;
  const { syncedImages = [] } =
    items.find(it => isSameResource(it, workload)) ?? {};
  if (outOfSync === 'behind') {
    return syncedImages.length > 0 ? syncedImages : images;
  }
  return imagesInGit ?? images;
}

/**
 * Returns the images of a deployment based on its live workloads. Unlike Argo CD's list, these
 * exclude finished and terminating pods, so no timer has to wait for those to disappear.
 */
function describeImages(
  deployment: Deployment,
  workloads: SeenWorkload[],
  applied: string[],
): Partial<Deployment> {
  const nameOf = (image: string) => baseName(splitImage(image).repository);
  const templates = listAll(workloads, it => it.images);
  const names = templates.map(nameOf);
  // Jobs and other kinds of resource have no template here.
  const withOthers = (own: string[], all: string[] = []) => [
    ...own,
    ...all.filter(it => !names.includes(nameOf(it))),
  ];
  const awake = workloads.filter(it => it.state !== 'idle');
  return {
    images: withOthers(
      listAll(awake, it => it.images),
      deployment.images,
    ),
    syncedImages: withOthers(templates, deployment.syncedImages),
    workloads: {
      applied: withOthers(applied, deployment.workloads?.applied),
      appliedAt: deployment.workloads?.appliedAt,
      isOutOfSync: workloads.some(it => it.outOfSync),
      isBehind: false,
    },
  };
}

function listAll(all: SeenWorkload[], select: (it: SeenWorkload) => string[]) {
  return sortImages(all.flatMap(select));
}
