import { posix } from 'node:path';
import {
  environmentOf,
  FILLER,
  mentions,
  rankOf,
  withoutEnvironment,
  wordsOf,
} from '../generate/environmentNames';
import { groupBy, unique } from '../generate/lists';
import { toCandidates } from './candidates';
import { IMAGE_PLACEHOLDER, imageWithTagKey, lastSegment } from './imageValues';
import { isInside, nameIn, valueAt } from './Manifests';
import { Checkout, Place, Request } from './model';
import { overlayAt } from './overlays';
import { isAlias, nameOf } from './VersionField';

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

/** An overlay also inherits the images of other bases, such as that of a backup job. */
function isBorrowed(place: Place, name: string, { overlays }: Checkout) {
  const sources = overlayAt(place.path, overlays)
    ?.containers.filter(
      it => place.isInherited && it.repository === place.overlayImage,
    )
    .map(({ manifest: it }) => [...it.file.split('/'), `${nameIn(it.value)}`]);
  return sources?.length && !bearsName(sources.flat(), name);
}

/** Whether a key such as `shop.image.tag` or `SHOP_VERSION`, or its object's kind, has exactly this name. */
const hasKey = ({ repository, key, manifest }: Place, name: string) =>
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
  const [nearest = found] = groupBy(
    found.filter(it => isInside(place.file, it.folder)),
    it => it.folder,
  ).sort(([a], [b]) => b.folder.length - a.folder.length);
  const repositories = unique(nearest.map(it => it.repository));
  return repositories.length === 1 ? repositories[0] : undefined;
}

/** Identifies an artifact whose name can contain the environment, as `shop-staging` does. */
function familyOf(place: Place, all: Place[], component: string): string {
  const rankAt = (it: Place) => environmentOf(it.path, component)?.rank;
  const name = nameOf(place);
  const rank = environmentOf(name, component)?.rank;
  if (!place.repository || rank === undefined || rank !== rankAt(place)) {
    return name;
  }
  // Beside `shop` in the same environment, `shop-test` is another image.
  const stem = withoutEnvironment(name);
  const isTaken = all.some(it => nameOf(it) === stem && rankAt(it) === rank);
  return isTaken || !stem ? name : stem;
}

const isMain = ({ manifest, key }: Place) =>
  !manifest || /^(spec\.values\.)?image|\.containers\./.test(key.join('.'));

/** Keys such as `proxyImageTag` and `redis.image` name another image. */
const isDependency = ({ repository, key }: Place) =>
  repository
    ? key.includes(lastSegment(repository))
    : /.image_?(tag|version)$/i.test(`${key.at(-1)}`);

/** Finds the component's image or chart. If it is not certain, lists the likeliest first. */
export function chooseArtifact(all: Place[], request: Request) {
  const { component, image, named, checkout } = request;
  const wanted = lastSegment(image ?? component);
  // The first stage's repository is the one to subscribe to.
  const staged = toCandidates(all, named, component)
    .sort((a, b) => a.rank - b.rank)
    .map(it => it.field);
  const pool = unique([...staged, ...(named.length > 0 ? [] : all)]);
  const own = pool.filter(it => named.length || isNamedAfter(it, component));
  const families = new Map(all.map(it => [it, familyOf(it, all, component)]));
  const family = (it: Place) => families.get(it)!;
  const hasName = (it: Place) =>
    !it.chart &&
    [
      it.repository ?? '',
      it.overlayImage ?? '',
      it.repository ? family(it) : '',
    ]
      .map(lastSegment)
      .includes(wanted);

  function toChoice(found: Place[]) {
    const first = found.find(hasName) ?? found[0];
    // A values file can omit the repository that another one has for that key.
    const isAlike = (it: Place, other: Place) =>
      it.repository
        ? family(it) === family(other) ||
          (!it.chart && it.repository === other.repository)
        : `${it.key}` === `${other.key}` &&
          (own.includes(it) ||
            withoutEnvironment(it.file) === withoutEnvironment(other.file));
    const alike = all.filter(
      it =>
        found.some(other => isAlike(it, other)) ||
        (hasName(first) && hasKey(it, component)),
    );
    const places = alike.filter(
      it => !it.isLoose || alike.every(f => f.isLoose || f.file !== it.file),
    );
    const repository =
      image ??
      [first, ...all.filter(hasName)].find(it => it.repository && !isAlias(it))
        ?.repository ??
      repositoryOf(first, request) ??
      IMAGE_PLACEHOLDER;
    return { artifact: { repository, chart: first.chart }, places };
  }
  const toChoices = (places: Place[]) => {
    const keys = places.filter(it => it.repository).map(it => `${it.key}`);
    const distinct = places.filter(
      it => it.repository ?? !keys.includes(`${it.key}`),
    );
    return groupBy(distinct, family).map(toChoice);
  };

  const exact = pool.filter(it => it.namedBy ?? hasName(it));
  const open = pool.filter(it => !image || !it.repository);
  const likely = open.filter(it => !it.isLoose && !isDependency(it));
  const isScoped =
    checkout.folder !== '.' || mentions(lastSegment(checkout.url), component);
  const inOwn = likely
    .filter(it =>
      own.length > 0 ? own.includes(it) : isScoped && !it.repository,
    )
    .filter(it => named.length || !isBorrowed(it, component, checkout));
  // Beside acme/shop-api, another owner's image is a sidecar or a database.
  const ownerOf = ({ repository = '' }: Place) => posix.dirname(repository);
  const owners = inOwn
    .filter(it => it.repository && !it.chart && mentions(nameOf(it), component))
    .map(ownerOf);
  const main = inOwn
    .filter(isMain)
    .filter(it => !it.repository || !owners[0] || owners.includes(ownerOf(it)));
  const matches = [
    open.filter(
      it => (!it.isLoose || it.manifest?.value.kind) && hasKey(it, component),
    ),
    open.filter(it => it.chart === wanted || main.includes(it)),
    open.filter(it => hasKey(it, component)),
    inOwn.filter(it => !it.chart || mentions(it.chart, component)),
  ].find(places => places.length > 0);
  const choices =
    exact.length > 0 ? [toChoice(exact)] : toChoices(matches ?? []);
  // Outside the component's own files, the name can be that of a fork or a copy.
  const isOwn = (it: Place) => image || own.length === 0 || own.includes(it);
  if (choices.length === 1 && choices[0].places.some(isOwn)) {
    return { choices, isCertain: true };
  }
  const firm = pool.filter(it => !it.isLoose);
  const isOnlyImage =
    unique(firm.map(family)).length === 1 &&
    pool.some(it => likely.includes(it) || isAlias(it)) &&
    (staged.length > 1 || pool.some(it => it.repository)) &&
    !checkout.files.some(file => bearsName(file.split('/'), component));
  if (isOnlyImage) {
    return { choices: [toChoice(firm)], isCertain: true, isOnlyImage };
  }
  const score = (it: Place) =>
    [`${it.repository} ${it.key}`, it.path].filter(text =>
      mentions(text, component),
    ).length + Number(own.includes(it));
  const related = open
    .filter(score)
    .sort((a, b) => score(b) - score(a) || +isMain(b) - +isMain(a));
  const rest = isScoped ? open : likely.filter(isMain);
  return { choices: toChoices(related.length > 0 ? related : rest) };
}
