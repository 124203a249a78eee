import {
  baseName,
  splitImage,
} from '@promotions/backstage-plugin-promotions-common/internal';

type Containers = Array<{ image?: string }>;

/** The nested specs that lead from a workload to its containers. */
export interface PodSpecOwner {
  containers?: Containers;
  initContainers?: Containers;
  template?: { spec?: PodSpecOwner };
  jobTemplate?: { spec?: PodSpecOwner };
  jobTargetRef?: PodSpecOwner;
}

/**
 * Lists the images of the main containers.
 *
 * @param template - the images of the workload. If one of them is only in an init container here, that counts too.
 */
export function listImages(
  spec?: PodSpecOwner,
  template: string[] = [],
): string[] {
  const main = listImagesOf(spec, 'containers');
  const nameOf = (image: string) => baseName(splitImage(image).repository);
  const missing = template
    .map(nameOf)
    .filter(it => !main.map(nameOf).includes(it));
  const init = listInitImages(spec).filter(it => missing.includes(nameOf(it)));
  return sortImages([...main, ...init]);
}

export function listInitImages(spec?: PodSpecOwner): string[] {
  return sortImages(listImagesOf(spec, 'initContainers'));
}

function listImagesOf(
  spec: PodSpecOwner | undefined,
  key: 'containers' | 'initContainers',
): string[] {
  const nested =
    (spec?.template ?? spec?.jobTemplate)?.spec ?? spec?.jobTargetRef;
  return nested
    ? listImagesOf(nested, key)
    : (spec?.[key] ?? []).flatMap(it => it.image ?? []);
}

export function sortImages(images: string[]): string[] {
  return [...new Set(images)].sort();
}
