import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { readYamlDocuments } from '../yaml-parse/readYaml';
import { KeySegment } from '../files/keyPath';
import { editYaml } from '../yaml-update/editYaml';

/** What is to become of one image. */
export interface ImageChange {
  name: string;
  newName?: string;
  tag?: string;
  digest?: string;
}

/**
 * Sets one image in the text of a kustomization, and nothing else. A tag takes
 * the place of a digest, and the other way round, unless both are given.
 *
 * @throws TerminalError where it is no kustomization
 */
export async function setImage(
  text: string,
  image: ImageChange,
): Promise<string> {
  const { place, entry } = await placeOf(text, image.name);
  if (!entry) {
    const value = { name: image.name, ...wantedOf(image) };
    return editYaml(text, [{ key: imageKey(place), value, create: true }]);
  }
  const versioned = image.tag !== undefined || image.digest !== undefined;
  const wanted = {
    ...(versioned && { newTag: undefined, digest: undefined }),
    ...wantedOf(image),
  };
  const changes = Object.entries(wanted)
    .filter(([key, value]) => value !== undefined || Object.hasOwn(entry, key))
    .map(([key, value]) => ({
      key: [...imageKey(place), { key, index: false }],
      value,
      create: true,
    }));
  return editYaml(text, changes);
}

function wantedOf({ newName, tag, digest }: ImageChange) {
  return {
    ...(newName !== undefined && { newName }),
    ...(tag !== undefined && { newTag: tag }),
    ...(digest !== undefined && { digest }),
  };
}

/** Where the image stands in `images`, or would be put. */
async function placeOf(
  text: string,
  name: string,
): Promise<{ place: number; entry?: object }> {
  const [document, ...others] = await readYamlDocuments(text);
  if (others.length > 0) {
    throw new TerminalError(
      'The file has several YAML documents, but a kustomization must be a single one.',
    );
  }
  if (document !== null && !isMap(document)) {
    throw new TerminalError(
      'The file is not a kustomization: it is not a map.',
    );
  }
  const images = document?.images ?? [];
  if (!Array.isArray(images)) {
    throw new TerminalError('`images` of the file is not a list.');
  }
  const places = images.flatMap((image, index) =>
    isMap(image) && image.name === name ? [index] : [],
  );
  if (places.length > 1) {
    throw new TerminalError(
      `\`images\` has '${name}' ${places.length} times. Remove all but one.`,
    );
  }
  const [place = images.length] = places;
  return { place, entry: images[place] };
}

function imageKey(place: number): KeySegment[] {
  return [
    { key: 'images', index: false },
    { key: String(place), index: true },
  ];
}

function isMap(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
