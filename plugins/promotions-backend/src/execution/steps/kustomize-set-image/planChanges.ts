import {
  formatCodeList,
  fullImageName,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { applyEntries, Manifest, TracedUse } from './imageUses';
import { isPlainName, OverlayImages } from './OverlayReader';
import { ImageChange } from './setImage';

/** Whether two names are spellings of one repository. */
export function isSameRepository(a: unknown, b: unknown): boolean {
  return (
    typeof a === 'string' &&
    typeof b === 'string' &&
    fullImageName(a) === fullImageName(b)
  );
}

/**
 * Addresses each image by the entries that decide it. `unused` has the images
 * whose entry certainly has no effect.
 *
 * @throws TerminalError if that is all of them, or one seems to have a mirror
 */
export function planChanges(
  overlay: OverlayImages,
  entries: Manifest[],
  images: ImageChange[],
): { changes: ImageChange[]; unused: string[] } {
  const unused: string[] = [];
  const changes = images.flatMap(image => {
    const names = selectEntries(overlay, entries, image);
    if (names.length === 0 && overlay.isComplete && isPlainName(image.name)) {
      unused.push(image.name);
    }
    // An image's own entry is not overwritten by another image of the step.
    const own = names.filter(
      name => name === image.name || !images.some(it => it.name === name),
    );
    return names.length > 0 ? own.map(name => ({ ...image, name })) : image;
  });
  const deployed = applyEntries(overlay.uses, entries, true).map(
    it => it.names.at(-1)!,
  );
  const baseName = (name: string) => name.split('/').at(-1);
  const missing = unused.filter(
    name =>
      unused.length === images.length ||
      deployed.some(it => baseName(it) === baseName(name)),
  );
  if (missing.length > 0) {
    throw new TerminalError(
      `Setting ${formatCodeList(
        missing,
      )} would have no effect, because the overlay uses ${
        formatCodeList(new Set(deployed)) || 'no images'
      }. Correct \`path\`, or list the overlay's name for the image in \`images\`.`,
    );
  }
  return { changes, unused };
}

/**
 * Returns the names of the entries that decide an image, which may not exist
 * yet. Returns none if the overlay has no known use of the image.
 */
function selectEntries(
  { uses, isComplete }: OverlayImages,
  entries: Manifest[],
  image: ImageChange,
): string[] {
  const traced = applyEntries(uses, entries, isComplete);
  const usesOf = (wanted: string | undefined) =>
    traced.filter(it => it.names.some(name => isSameRepository(name, wanted)));
  const hasOwnEntry = (use: TracedUse) =>
    use.entries.some(index => entries[index].name === image.name);
  // Beside the image's own entry, one that renames to it pins another version.
  const isPin = ({ names }: TracedUse) =>
    traced.some(hasOwnEntry) &&
    !names.slice(0, -1).some(name => isSameRepository(name, image.name));
  const named = usesOf(image.name).filter(
    use => use.entries.length === 0 || !isPin(use),
  );
  const selected = named.length > 0 ? named : usesOf(image.newName);
  return [...new Set(selected.flatMap(use => decidingNames(use, entries)))];
}

/** Includes versions that a later entry overrides, so that none goes stale. */
function decidingNames(use: TracedUse, entries: Manifest[]): string[] {
  const matched = use.entries.map(index => entries[index]);
  const versioned = matched.filter(it => it.newTag || it.digest);
  const deciding = versioned.length > 0 ? versioned : matched.slice(-1);
  return deciding.length > 0
    ? deciding.map(({ name }) => String(name))
    : use.names.slice(-1);
}
