import {
  baseName,
  fullImageName,
  IMAGE_ANNOTATION,
  splitImage,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { SeenDeployment } from '@promotions/backstage-plugin-promotions-node';
import { ArgoCdState } from '@promotions/backstage-plugin-promotions-node/internal';

/** The value of `revisionFrom` that shows all images, and takes none for the version. */
export const ALL_IMAGES = 'image:*';

const MAX_REVISION_LENGTH = 255;

export function isImageSource(from: string | string[]): from is string {
  return typeof from === 'string' && from.startsWith('image:');
}

type GivenImages = Pick<
  NonNullable<ArgoCdState['deployment']>,
  'phase' | 'givenImages' | 'isIncomplete'
> &
  Pick<SeenDeployment, 'images'>;

/**
 * Returns the deployment of an external stage whose version is an image. The whole
 * image is the revision, so that it can become a version without a registry.
 *
 * @returns undefined if the images that the workloads were given are unknown
 */
export function findImageDeployment(
  deployment: GivenImages | undefined,
  from: string | string[],
): Omit<SeenDeployment, 'place'> | undefined {
  if (!deployment?.givenImages?.length) {
    return undefined;
  }
  const { phase, givenImages: all, isIncomplete } = deployment;
  const seen = {
    phase,
    ...(phase === 'Failed' && !isIncomplete && { applied: true }),
  };
  const wanted = listRepositories(from).join(' or ');
  const givenImages = selectSources(all, from)
    .map(withTag)
    .sort((a, b) => b.localeCompare(a, 'en', { numeric: true }));
  if (givenImages.length > 0) {
    // Without any pod, as in a stage that is scaled to zero, the version is unconfirmed.
    const pods = phase === 'Succeeded' && deployment.images;
    const hasNoPod = pods && selectSources(pods, from).length === 0;
    return {
      ...seen,
      revisions: [givenImages[0]],
      givenImages,
      ...(hasNoPod && { images: [] }),
    };
  }
  // An unfinished sync may not have reached the workload.
  if (isIncomplete) {
    return undefined;
  }
  const list = all.map(it => baseName(it.split('@')[0])).sort();
  const noVersion = wanted
    ? `None of its images is ${wanted}`
    : `Name the image that has the version in the component's annotation ${IMAGE_ANNOTATION}, or in revisionFrom if it has a document`;
  return {
    ...seen,
    revisions: [list.join(', ').slice(0, MAX_REVISION_LENGTH)],
    diagnosis: { noVersion },
  };
}

/** Selects the images that `revisionFrom` names. */
export function selectSources(
  images: string[],
  from: string | string[],
): string[] {
  return listRepositories(from).flatMap(it => selectImages(images, it));
}

function listRepositories(from: string | string[]): string[] {
  return [from]
    .flat()
    .filter(it => it !== ALL_IMAGES)
    .map(it => it.replace('image:', ''));
}

/** Selects the images of a repository, or else those with its name in other registries. */
export function selectImages(images: string[], repository: string): string[] {
  const select = (normalize: (name: string) => string) =>
    images.filter(
      it => normalize(splitImage(it).repository) === normalize(repository),
    );
  // A plain name means any registry, and not Docker Hub.
  const exact = repository.includes('/') ? select(fullImageName) : [];
  return exact.length > 0 ? exact : select(baseName);
}

function withTag(image: string): string {
  const { tag, digest } = splitImage(image);
  return tag || digest ? image : `${image}:latest`;
}
