import { posix } from 'node:path';
import {
  environmentOf,
  mentions,
  withoutEnvironment,
} from '../generate/environmentNames';
import { unique } from '../generate/lists';
import { toCandidates } from './candidates';
import { IMAGE_PLACEHOLDER, lastSegment } from './imageValues';
import { nameIn } from './Manifests';
import { Checkout, Place, Request } from './model';
import { overlayAt } from './overlays';
import { bearsName, hasKey, isNamedAfter, repositoryOf } from './placeNames';
import { isAlias, nameOf } from './VersionField';

/**
 * Whether an overlay only inherits the image from manifests that are not named after
 * `name`, such as the base of a backup job.
 */
function isBorrowed(place: Place, name: string, { overlays }: Checkout) {
  const sources = overlayAt(place.path, overlays)
    ?.containers.filter(
      it => place.isInherited && it.repository === place.overlayImage,
    )
    .map(({ manifest: it }) => [...it.file.split('/'), `${nameIn(it.value)}`]);
  return sources?.length && !bearsName(sources.flat(), name);
}

/** Identifies an artifact whose name can contain the environment, as `shop-staging` does. */
function familyOf(place: Place, all: Place[], component: string): string {
  const rankAt = (it: Place) => environmentOf(it.path, component)?.rank;
  const name = nameOf(place);
  const rank = environmentOf(name, component)?.rank;
  if (!place.repository || rank === undefined || rank !== rankAt(place)) {
    return name;
  }
  // Keep the full name if the same environment also has an image without the suffix:
  // next to `shop`, `shop-test` is a different image.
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

/** A request, with the places that can have the component's artifact. */
interface Search extends Request {
  all: Place[];
  /** The places of the stages, first stage first. */
  staged: Place[];
  /** `staged`, and all other places unless the user has named the stages. */
  pool: Place[];
  /** The part of the pool that is in the component's own files. */
  own: Place[];
  /** The part of the pool that `--image` does not rule out. */
  open: Place[];
  /** The part of `open` that is neither a loose value nor a dependency. */
  likely: Place[];
  /** The last segment of the image's expected name. */
  wanted: string;
  /** Whether the whole folder or repository belongs to the component. */
  isScoped: boolean;
  family(place: Place): string;
}

/** Finds the component's image or chart. If it is not certain, lists the likeliest first. */
export function chooseArtifact(all: Place[], request: Request) {
  const search = startSearch(all, request);
  const { pool, own, image } = search;
  const exact = pool.filter(it => it.namedBy ?? hasWantedName(it, search));
  const choices =
    exact.length > 0
      ? [toChoice(exact, search)]
      : toChoices(findMatches(search), search);
  // Outside the component's own files, the name can be that of a fork or a copy.
  const isOwn = (it: Place) => image || own.length === 0 || own.includes(it);
  if (choices.length === 1 && choices[0].places.some(isOwn)) {
    return { choices, isCertain: true };
  }
  const firm = pool.filter(it => !it.isLoose);
  if (isOnlyImage(firm, search)) {
    const only = toChoice(firm, search);
    return { choices: [only], isCertain: true, isOnlyImage: true };
  }
  return { choices: toChoices(rankSuggestions(search), search) };
}

function startSearch(all: Place[], request: Request): Search {
  const { component, image, named, checkout } = request;
  // The first stage's repository is the one to subscribe to.
  const staged = toCandidates(all, named, component)
    .sort((a, b) => a.rank - b.rank)
    .map(it => it.field);
  const pool = unique([...staged, ...(named.length > 0 ? [] : all)]);
  const open = pool.filter(it => !image || !it.repository);
  const families = new Map(all.map(it => [it, familyOf(it, all, component)]));
  return {
    ...request,
    all,
    staged,
    pool,
    own: pool.filter(it => named.length || isNamedAfter(it, component)),
    open,
    likely: open.filter(it => !it.isLoose && !isDependency(it)),
    wanted: lastSegment(image ?? component),
    isScoped:
      checkout.folder !== '.' || mentions(lastSegment(checkout.url), component),
    family: it => families.get(it)!,
  };
}

function hasWantedName(place: Place, { family, wanted }: Search): boolean {
  const { chart, repository = '', overlayImage = '' } = place;
  const names = [repository, overlayImage, repository ? family(place) : ''];
  return !chart && names.map(lastSegment).includes(wanted);
}

/** Returns the places that the strongest available evidence points to, apart from the image's name. */
function findMatches(search: Search): Place[] {
  const { component, open, wanted } = search;
  const inOwn = findInOwnFiles(search);
  // If an image such as acme/shop-api has the component's name, assume that images of
  // owners other than acme are sidecars or databases.
  const ownerOf = ({ repository = '' }: Place) => posix.dirname(repository);
  const owners = inOwn
    .filter(it => it.repository && !it.chart && mentions(nameOf(it), component))
    .map(ownerOf);
  const main = inOwn
    .filter(isMain)
    .filter(it => !it.repository || !owners[0] || owners.includes(ownerOf(it)));
  const keyed = open.filter(it => hasKey(it, component));
  const byEvidence = [
    keyed.filter(it => !it.isLoose || it.manifest?.value.kind),
    open.filter(it => it.chart === wanted || main.includes(it)),
    keyed,
    inOwn.filter(it => !it.chart || mentions(it.chart, component)),
  ];
  return byEvidence.find(places => places.length > 0) ?? [];
}

function findInOwnFiles(search: Search): Place[] {
  const { component, named, checkout, likely, own, isScoped } = search;
  return likely
    .filter(it =>
      own.length > 0 ? own.includes(it) : isScoped && !it.repository,
    )
    .filter(it => named.length || !isBorrowed(it, component, checkout));
}

/** Whether the repository has a single image, and no file of the component that could have another. */
function isOnlyImage(places: Place[], search: Search): boolean {
  const { component, checkout, staged, pool, likely, family } = search;
  return (
    unique(places.map(family)).length === 1 &&
    pool.some(it => likely.includes(it) || isAlias(it)) &&
    (staged.length > 1 || pool.some(it => it.repository)) &&
    !checkout.files.some(file => bearsName(file.split('/'), component))
  );
}

/** Returns the places to offer to the user, likeliest first. */
function rankSuggestions(search: Search): Place[] {
  const { component, own, open, likely, isScoped } = search;
  const score = (it: Place) =>
    [`${it.repository} ${it.key}`, it.path].filter(text =>
      mentions(text, component),
    ).length + Number(own.includes(it));
  const related = open
    .filter(score)
    .sort((a, b) => score(b) - score(a) || +isMain(b) - +isMain(a));
  if (related.length > 0) {
    return related;
  }
  return isScoped ? open : likely.filter(isMain);
}

/** Returns one choice for each artifact that the places name. */
function toChoices(places: Place[], search: Search) {
  const keys = places.filter(it => it.repository).map(it => `${it.key}`);
  const distinct = places.filter(
    it => it.repository ?? !keys.includes(`${it.key}`),
  );
  return [...Map.groupBy(distinct, search.family).values()].map(it =>
    toChoice(it, search),
  );
}

/** Returns the artifact of these places, with all other places that have it. */
function toChoice(found: Place[], search: Search) {
  const { all, component, image } = search;
  const hasName = (it: Place) => hasWantedName(it, search);
  const first = found.find(hasName) ?? found[0];
  const alike = all.filter(
    it =>
      found.some(other => isAlike(it, other, search)) ||
      (hasName(first) && hasKey(it, component)),
  );
  const places = alike.filter(
    it => !it.isLoose || alike.every(f => f.isLoose || f.file !== it.file),
  );
  const repository =
    image ??
    [first, ...all.filter(hasName)].find(it => it.repository && !isAlias(it))
      ?.repository ??
    repositoryOf(first, search) ??
    IMAGE_PLACEHOLDER;
  return { artifact: { repository, chart: first.chart }, places };
}

function isAlike(place: Place, other: Place, { family, own }: Search) {
  if (place.repository) {
    return (
      family(place) === family(other) ||
      (!place.chart && place.repository === other.repository)
    );
  }
  // A values file can omit the repository that another one has for that key.
  return (
    `${place.key}` === `${other.key}` &&
    (own.includes(place) ||
      withoutEnvironment(place.file) === withoutEnvironment(other.file))
  );
}
