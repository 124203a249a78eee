import { posix } from 'node:path';
import { FILLER, rankOf, wordsOf } from '../generate/environmentNames';
import { unique } from '../generate/lists';
import { imageWithTagKey } from './imageValues';
import { isInside, valueAt } from './Manifests';
import { Place, Request } from './model';
import { isAlias } from './VersionField';

const KEY_WORD = /^(spec|image|tag|version)$/;

/** Whether a file, folder or object has exactly this name, apart from its environment. */
export function bearsName(texts: string[], name: string): boolean {
  const bare = (text: string) =>
    `${wordsOf(text).filter(it => rankOf([it]) < 0 && !FILLER.test(it))}`;
  return texts
    .map(text => text.replace(/\..*/, ''))
    .some(text => text === name || (bare(name) && bare(text) === bare(name)));
}

export const isNamedAfter = ({ path, controllers }: Place, name: string) =>
  bearsName([...path.split('/'), ...controllers.map(it => it.name)], name);

/** Whether a key such as `shop.image.tag` or `SHOP_VERSION`, or its object's kind, has exactly this name. */
export const hasKey = ({ repository, key, manifest }: Place, name: string) =>
  !repository &&
  [manifest?.value.kind ?? '', ...key]
    .map(it => `${wordsOf(`${it}`).filter(word => !KEY_WORD.test(word))}`)
    .findLast(Boolean) === `${wordsOf(name)}`;

/**
 * Returns the repository of a place. Beside a key such as `shop.image.tag`, it
 * is the one in the nearest common file, or else the one that all files agree on.
 */
export function repositoryOf(place: Place, { component, checkout }: Request) {
  const parent = place.key.slice(0, -1);
  if (parent.length === 0 || !hasKey(place, component)) {
    return isAlias(place) ? undefined : place.repository;
  }
  const found = checkout.manifests.all.flatMap(({ file, value }) => {
    const map = { ...Object(valueAt(value, ...parent)), tag: '0' };
    const repository = imageWithTagKey(map, parent)?.repository;
    return repository ? [{ repository, folder: posix.dirname(file) }] : [];
  });
  const [nearest = found] = [
    ...Map.groupBy(
      found.filter(it => isInside(place.file, it.folder)),
      it => it.folder,
    ).values(),
  ].sort(([a], [b]) => b.folder.length - a.folder.length);
  const repositories = unique(nearest.map(it => it.repository));
  return repositories.length === 1 ? repositories[0] : undefined;
}
