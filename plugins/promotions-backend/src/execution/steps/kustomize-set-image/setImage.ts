import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { isRecord } from '@promotions/backstage-plugin-promotions-common/internal';
import { KeySegment } from '../files/keyPath';
import { editYaml, readYamlDocuments } from '../yaml';

export interface ImageChange {
  name: string;
  newName?: string;
  tag?: string;
  digest?: string;
}

/**
 * Sets one image in the text of a kustomization. A tag replaces a digest and
 * vice versa, unless both are given.
 *
 * @throws TerminalError if the text is not a kustomization
 */
export async function setImage(
  text: string,
  image: ImageChange,
  signal?: AbortSignal,
): Promise<string> {
  const { place, entry } = findImage(
    await readEntries(text, signal),
    image.name,
  );
  if (!entry) {
    const value = { name: image.name, ...entryFields(image) };
    return editYaml(text, [{ key: imageKey(place), value, create: true }], {
      signal,
    });
  }
  const versioned = image.tag !== undefined || image.digest !== undefined;
  const fields = {
    ...(versioned && { newTag: undefined, digest: undefined }),
    ...entryFields(image),
  };
  const changes = Object.entries(fields)
    .filter(([key, value]) => value !== undefined || Object.hasOwn(entry, key))
    .map(([key, value]) => ({
      key: [...imageKey(place), { key, index: false }],
      value,
      create: true,
    }));
  return editYaml(text, changes, { signal });
}

function entryFields({ newName, tag, digest }: ImageChange) {
  return {
    ...(newName !== undefined && { newName }),
    ...(tag !== undefined && { newTag: tag }),
    ...(digest !== undefined && { digest }),
  };
}

/**
 * Returns the `images` of a kustomization.
 *
 * @throws TerminalError if the text is not a kustomization
 */
export async function readEntries(
  text: string,
  signal?: AbortSignal,
): Promise<unknown[]> {
  const [document, ...others] = await readYamlDocuments(text, { signal });
  if (others.length > 0) {
    throw new TerminalError(
      'Invalid kustomization: the file has multiple YAML documents.',
    );
  }
  if (document !== null && !isRecord(document)) {
    throw new TerminalError(
      'Invalid kustomization: the document is not a map.',
    );
  }
  const images = document?.images ?? [];
  if (!Array.isArray(images)) {
    throw new TerminalError('Invalid kustomization: `images` is not a list.');
  }
  return images;
}

/**
 * Returns the index of the image in `images`, or the index at which to append
 * it.
 */
function findImage(
  images: unknown[],
  name: string,
): { place: number; entry?: object } {
  const positions = images.flatMap((image, index) =>
    isRecord(image) && image.name === name ? [index] : [],
  );
  if (positions.length > 1) {
    throw new TerminalError(
      `\`images\` lists '${name}' ${positions.length} times. Remove the duplicates.`,
    );
  }
  const [place = images.length] = positions;
  return { place, entry: images[place] as object | undefined };
}

function imageKey(place: number): KeySegment[] {
  return [
    { key: 'images', index: false },
    { key: String(place), index: true },
  ];
}
