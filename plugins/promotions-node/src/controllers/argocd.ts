import { DeploymentEvent } from '@promotions/backstage-plugin-promotions-common';
import {
  commitOf,
  splitImage,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { SeenDeployment } from '../sources';
import { ArgoCdFacts } from './argocdFacts';
import { ArgoCdState, argoCdState } from './argocdState';

/** The phase of the deployment, if the facts report one. @public */
export function argoCdPhase(
  facts: ArgoCdFacts,
): DeploymentEvent['phase'] | undefined {
  return argoCdState(facts).deployment?.phase;
}

/**
 * Selects the revisions to report. `unclear` is set instead if a successful
 * deployment has no single version for an entry of `revisionFrom`.
 */
export function argoCdDeployment(
  { deployment }: ArgoCdState,
  revisionFrom: string | string[] = 'revision',
): {
  deployment?: Omit<SeenDeployment, 'place'>;
  unclear?: { from: string; found: string[] };
} {
  if (!deployment) {
    return {};
  }
  const { phase, sources, isUnmapped, isIncomplete } = deployment;
  const revisions = sources.map(({ revision }) => revision);
  const { images, workloads } = deployment;
  const applied = phase === 'Failed' && !isIncomplete && { applied: true };
  const seen = {
    phase,
    ...applied,
    ...(phase === 'Succeeded' && workloads && { images, workloads }),
  };
  if (revisionFrom === 'revision' && (sources.length > 1 || isUnmapped)) {
    const likeliest = revisions.find(commitOf) ?? revisions[0];
    return {
      deployment: {
        ...seen,
        revisions: isUnmapped ? [] : [likeliest],
        sources,
      },
    };
  }
  const selected = [revisionFrom].flat().map(from => {
    const select = (among: string[]) =>
      argoCdRevisions({ revisions, images: among }, from);
    const { found: running, image } = select(deployment.images);
    const synced = select(deployment.syncedImages).found;
    const found = synced.length === 1 ? synced : running;
    const mayBeOld = isIncomplete || (phase === 'Started' && found !== synced);
    return {
      from,
      found,
      isClear: found.length === 1 && !(image && mayBeOld),
      // The images that may have caused a failure. Include the synced ones, because a sync can
      // fail before any pod is replaced. A single running image may be the old one, so it is
      // not included.
      suspects: image
        ? [...synced, ...(running.length > 1 ? running : [])]
        : [],
    };
  });
  const unclear = selected.find(({ isClear }) => !isClear);
  if (!unclear) {
    return {
      deployment: {
        ...seen,
        revisions: selected.flatMap(({ found }) => found),
      },
    };
  }
  if (phase === 'Failed') {
    const suspects = [...selected.flatMap(item => item.suspects), ...revisions];
    return {
      deployment: {
        phase,
        ...applied,
        revisions: [],
        suspects: [...new Set(suspects)],
      },
    };
  }
  return phase === 'Succeeded'
    ? { unclear: { from: unclear.from, found: unclear.found } }
    : {};
}

const OF_SOURCE = /^revisions\.(\d{1,2})$/;
const OF_IMAGE = /^image:(.+)$/;

/**
 * Returns the revisions that `revisionFrom` selects. Argo CD also lists the
 * images of terminating pods, so an image may briefly have two versions.
 *
 * @public
 */
export function argoCdRevisions(
  facts: ArgoCdFacts,
  from: string,
): { found: string[]; image?: string } {
  const [, image] = OF_IMAGE.exec(from) ?? [];
  if (image) {
    const found = (facts.images ?? [])
      .map(parseImage)
      .flatMap(({ repository, version }) =>
        repository === image && version ? [version] : [],
      );
    return { found, image };
  }
  const [, source] = OF_SOURCE.exec(from) ?? [];
  const revisions = facts.revisions ?? [];
  const revision = source
    ? revisions[Number(source)]
    : facts.revision || revisions[0];
  return { found: revision ? [revision] : [] };
}

function parseImage(image: string): { repository: string; version?: string } {
  const { repository, tag, digest } = splitImage(image);
  return {
    repository,
    version: [tag, digest].filter(Boolean).join('@') || undefined,
  };
}
