import {
  formatCodeList,
  fullImageName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { applyEntries, Manifest, repositoryOf, TracedUse } from './imageUses';
import { isPlainName, OverlayImages } from './OverlayReader';
import { ImageChange } from './setImage';

/** Whether two names are spellings of one repository. */
export function isSameImage(a: unknown, b: unknown): boolean {
  return (
    typeof a === 'string' &&
    typeof b === 'string' &&
    fullImageName(a) === fullImageName(b)
  );
}

/**
 * Addresses each image by the entries that decide it. `warnings` names the
 * images that keep their version.
 *
 * @throws TerminalError if no image is used, or one seems to have a mirror or
 * is overridden
 */
export function planChanges(
  overlay: OverlayImages,
  ownEntries: Manifest[],
  images: ImageChange[],
): { changes: ImageChange[]; warnings: string[] } {
  const entries = [...ownEntries, ...overlay.overrides];
  const unused: string[] = [];
  const pins = new Set<string>();
  const changes = images.flatMap(image => {
    const { names, skipped } = selectEntries(overlay, entries, image);
    skipped.forEach(name => pins.add(name));
    if (names.length === 0 && overlay.isComplete && isPlainName(image.name)) {
      unused.push(image.name);
    }
    // An image's own entry is not overwritten by another image of the step.
    const own = names.filter(
      name => name === image.name || !images.some(it => it.name === name),
    );
    return names.length > 0 ? own.map(name => ({ ...image, name })) : image;
  });
  changes.forEach(change => assertNotOverridden(change, overlay.overrides));
  const unmatchable = describeUnmatchable(overlay, [...images, ...changes]);
  const traced = applyEntries(overlay.uses, entries, true);
  const deployed = traced.map(it => it.names.at(-1)!);
  // A use of another image of the step is not a mirror.
  const unmatched = traced
    .filter(
      use =>
        !images.some(it => hasName(use, it.name) || hasName(use, it.newName)),
    )
    .map(it => it.names.at(-1)!);
  const baseName = (name: string) => name.split('/').at(-1);
  const missing = unused.filter(
    name =>
      unused.length === images.length ||
      unmatched.some(it => baseName(it) === baseName(name)),
  );
  if (missing.length > 0) {
    throw new TerminalError(
      `Setting ${formatCodeList(
        missing,
      )} would have no effect, because the overlay uses ${
        formatCodeList(new Set(deployed)) || 'no images'
      }. ${
        unmatchable ??
        "Correct `path`, or list the overlay's name for the image in `images`."
      }`,
    );
  }
  const pinned = [...pins].filter(pin => !changes.some(it => it.name === pin));
  const warnings = [
    ...unused.map(name => `Warning: the overlay does not use ${name}.`),
    ...pinned.map(name => `Skipped ${name}, which pins its own version.`),
    ...(unmatchable ? [`Warning: ${unmatchable}`] : []),
  ];
  return { changes, warnings };
}

function assertNotOverridden(change: ImageChange, overrides: Manifest[]) {
  const { name, newName = name, tag: newTag, digest } = change;
  const last = overrides.findLast(it => it.name === newName && hasVersion(it));
  if (haveDifferentVersions(last, { newTag, digest })) {
    throw new TerminalError(
      `Setting \`${name}\` would have no effect, because \`imageTags\` or an ImageTagTransformer overrides it. Move that entry to \`images\`.`,
    );
  }
}

function describeUnmatchable({ uses }: OverlayImages, images: ImageChange[]) {
  const references = uses
    .map(({ names: [name] }) => name)
    .filter(it => it !== repositoryOf(it))
    .filter(it =>
      images.some(({ name }) => isSameImage(name, repositoryOf(it))),
    );
  return references.length > 0
    ? `Kustomize does not change ${formatCodeList(
        new Set(references),
      )}, because of its tag. Use a literal tag in the manifest, or none.`
    : undefined;
}

/** Returns the version that each changed entry inherits, unless it sets its own. */
export function inheritedVersions(
  { uses, overrides, isComplete }: OverlayImages,
  ownEntries: Manifest[],
  changes: ImageChange[],
): Record<string, string> {
  const entries = [...ownEntries, ...overrides];
  const traced = applyEntries(uses, entries, true).filter(
    use => isComplete && !use.entries.some(index => hasVersion(entries[index])),
  );
  return Object.fromEntries(
    changes.flatMap(({ name }) => {
      const [version, ...others] = new Set(
        traced.filter(use => use.names.includes(name)).map(it => it.version),
      );
      return version && others.length === 0 ? [[name, version]] : [];
    }),
  );
}

function hasName({ names }: TracedUse, wanted: string | undefined): boolean {
  return names.some(name => isSameImage(name, wanted));
}

/**
 * Returns the names of the entries that decide an image, which may not exist
 * yet. Returns none if the overlay has no known use of the image.
 */
function selectEntries(
  { uses, isComplete }: OverlayImages,
  entries: Manifest[],
  image: ImageChange,
): { names: string[]; skipped: string[] } {
  const traced = applyEntries(uses, entries, isComplete);
  const usesOf = (wanted?: string) => traced.filter(it => hasName(it, wanted));
  const entriesOf = (use: TracedUse) =>
    use.entries.map(index => entries[index]);
  const own = traced.flatMap(entriesOf).find(it => it.name === image.name);
  // If the image has its own entry, another entry that renames to the image is a
  // deliberate pin, such as the stable half of a canary. If not all files are known,
  // `own` may be unused, so the other entry is a pin only if the two versions differ.
  const isPin = (use: TracedUse) => {
    const versioned = entriesOf(use).findLast(hasVersion);
    return (
      !use.names.slice(0, -1).some(name => isSameImage(name, image.name)) &&
      (isComplete
        ? Boolean(own && versioned)
        : haveDifferentVersions(own, versioned))
    );
  };
  const named = usesOf(image.name).filter(use => !isPin(use));
  const namesOf = (selected: TracedUse[]) => [
    ...new Set(selected.flatMap(use => decidingNames(use, entries))),
  ];
  return {
    names: namesOf(named.length > 0 ? named : usesOf(image.newName)),
    skipped: namesOf(usesOf(image.name).filter(isPin)),
  };
}

function hasVersion(entry: Manifest): boolean {
  return Boolean(entry.newTag || entry.digest);
}

function haveDifferentVersions(a: Manifest = {}, b: Manifest = {}): boolean {
  const field = a.digest && b.digest ? 'digest' : 'newTag';
  return hasVersion(a) && hasVersion(b) && `${a[field]}` !== `${b[field]}`;
}

/**
 * Returns the names of the entries that set the version of a use. Includes
 * those that a later entry overrides, so that none keeps an old version.
 */
function decidingNames(use: TracedUse, entries: Manifest[]): string[] {
  const matched = use.entries.map(index => entries[index]);
  const versioned = matched.filter(hasVersion);
  const deciding = versioned.length > 0 ? versioned : matched.slice(-1);
  return deciding.length > 0
    ? deciding.map(({ name }) => String(name))
    : use.names.slice(-1);
}
