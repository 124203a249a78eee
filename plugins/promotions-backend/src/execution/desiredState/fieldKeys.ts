import { isRecord } from '@promotions/backstage-plugin-promotions-common/internal';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { selectorOf } from '../steps/files/listItems';
import { recordsIn } from '../steps/kustomize-set-image/imageUses';
import { isSameImage } from '../steps/kustomize-set-image/planChanges';

/** The fields that can identify a list item, in order of preference. */
const NAME_FIELDS = ['name', 'app', 'id', 'chart', 'repository'];

/** Follows a key. A selector such as `name=shop` can match several items. */
function nodesAt(node: unknown, [segment, ...rest]: string[]): unknown[] {
  if (segment === undefined) {
    return [node];
  }
  if (!Array.isArray(node)) {
    return isRecord(node) && Object.hasOwn(node, segment)
      ? nodesAt(node[segment], rest)
      : [];
  }
  const { field, value } = selectorOf(segment) ?? {};
  const items = field
    ? node.filter(item => textOf(nodeAt(item, field.split('.'))) === value)
    : [node[Number(segment)]];
  return items.flatMap(item => nodesAt(item, rest));
}

export function nodeAt(root: unknown, key: string[]): unknown {
  return nodesAt(root, key)[0];
}

/** @throws TerminalError if the key matches list items with different values */
export function textAt(root: unknown, key: string[]): string | undefined {
  const [text, ...others] = new Set(nodesAt(root, key).map(textOf));
  if (others.length > 0) {
    const selectors = key.filter(selectorOf).join(', ');
    throw new TerminalError(
      `Several list items have ${selectors}, with different values. Remove or rename all but one.`,
    );
  }
  return text;
}

export function textOf(node: unknown): string | undefined {
  if (node === undefined || node === null) {
    return undefined;
  }
  if (typeof node !== 'object') {
    return String(node);
  }
  // In an image of a kustomization, the digest overrides the tag.
  const { newTag, digest } = node as Record<string, unknown>;
  return [newTag, digest].filter(Boolean).join('@') || undefined;
}

/** Whether a key names a whole entry of a kustomization's `images`. */
export function isImageEntry(key: string[] = []): boolean {
  return key.length === 2 && key[0] === 'images' && key[1].startsWith('name=');
}

export function imageEntriesIn(root: unknown) {
  return recordsIn(nodeAt(root, ['images'])).map(entry => ({
    entry,
    key: ['images', `name=${entry.name}`],
  }));
}

/**
 * Returns the key of the kustomization entry that sets an image. If no entry has
 * the image's name, finds one that has it in another spelling or as its `newName`.
 *
 * @param written - what a promotion wrote there. If given, an image that has
 * moved is found by this digest, or else by its name and this value.
 */
export function withActualEntry(
  root: unknown,
  key: string[],
  written?: string,
): string[] {
  if (!isImageEntry(key) || textOf(nodeAt(root, key)) !== undefined) {
    return key;
  }
  const { value: image } = selectorOf(key[1])!;
  const entries = imageEntriesIn(root).filter(({ entry }) => textOf(entry));
  const found =
    entries.findLast(({ entry }) =>
      [entry.name, entry.newName].some(it => isSameImage(it, image)),
    ) ??
    entries.find(({ entry }) => written?.endsWith(`@${entry.digest}`)) ??
    entries.find(
      it => textOf(it.entry) === written && isMovedEntry(key, it.key),
    );
  return found?.key ?? key;
}

/** Whether both keys are image entries whose names differ only in their location. */
export function isMovedEntry(a: string[] = [], b: string[] = []): boolean {
  const nameOf = (key: string[]) => key[1].split(/[=/]/).at(-1);
  return [a, b].every(it => isImageEntry(it)) && nameOf(a) === nameOf(b);
}

/** Replaces each index with the name of its item, if that name is unique. */
export function withItemNames(root: unknown, key: string[]): string[] {
  const value = textOf(nodeAt(root, key));
  return key.map((segment, depth) => {
    const list = nodeAt(root, key.slice(0, depth));
    if (!Array.isArray(list) || selectorOf(segment)) {
      return segment;
    }
    const selectors = NAME_FIELDS.flatMap(field => {
      const name = textOf(nodeAt(list, [segment, field]));
      // A name that contains the version changes with it.
      return name && !name.includes(value ?? '') ? `${field}=${name}` : [];
    });
    return selectors.find(it => nodesAt(list, [it]).length === 1) ?? segment;
  });
}
