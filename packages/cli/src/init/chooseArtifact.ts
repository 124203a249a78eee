import { CliError } from '../exitCodes';
import {
  mentions,
  withoutEnvironment,
  wordsOf,
} from '../generate/environmentNames';
import { unique } from '../generate/lists';
import { Candidate, NamedStage, Place } from './candidates';
import { IMAGE_PLACEHOLDER, Question } from './question';
import { isAlias, VersionField } from './VersionField';

export interface Artifact {
  /** The image repository, or the URL of the chart's repository. */
  repository: string;
  chart?: string;
}

export interface Search {
  component: string;
  image?: string;
  stages: NamedStage[];
}

interface ScopedSearch extends Search {
  /** Whether the folder or repository is the component's own. */
  isScoped: boolean;
}

export const lastSegment = (repository: string) =>
  repository.split('/').at(-1)!;

/** Environments can pull one image from different registries. */
function nameOf({ field }: Place): string {
  const image = field.overlayImage ?? field.repository;
  return field.chart ?? (image ? lastSegment(image) : field.key.join('.'));
}

/** Keeps the places that are named after the component, or else mention it. */
export function namedAfter<T extends Place>(places: T[], name: string): T[] {
  const namesOf = ({ field, controllers }: Place) => [
    ...field.path.split('/'),
    ...controllers.map(it => it.name),
  ];
  const bare = (text: string) => withoutEnvironment(text.replace(/\..*/, ''));
  const mentioning = places.filter(place =>
    namesOf(place).some(text => mentions(text, name)),
  );
  const exact = mentioning.filter(place =>
    namesOf(place).some(text => bare(text) === bare(name)),
  );
  return exact.length > 0 ? exact : mentioning;
}

const isMain = ({ field }: Place) =>
  Boolean(field.overlayImage) ||
  /^(spec\.values\.)?image/.test(field.key.join('.'));

/** Keys such as `proxyImageTag` and `redis.image` name another image. */
const isDependency = ({ field: { repository, key } }: Place) =>
  repository
    ? key.includes(lastSegment(repository))
    : /.image_?(tag|version)$/i.test(`${key.at(-1)}`);

/** The places that names relate to the component, from the strongest evidence down. */
function related(places: Place[], all: Place[], { component, image }: Search) {
  const wanted = lastSegment(image ?? component);
  const images = places.filter(({ field }) => !field.chart);
  // The same image can have another name in the other environments.
  const aliases = images
    .filter(({ field }) =>
      [field.overlayImage, field.repository].some(
        name => name && lastSegment(name) === wanted,
      ),
    )
    .map(nameOf);
  const open = places.filter(({ field }) => !image || !field.repository);
  const named = namedAfter(all, component).map(({ field }) => field);
  const own = open.filter(({ field }) => named.includes(field));
  return [
    images.filter(place => aliases.includes(nameOf(place))),
    open.filter(({ field }) => field.chart === wanted),
    (named.length > 0 ? own : open).filter(
      ({ field }) => !field.chart && mentions(field.repository ?? '', wanted),
    ),
    open.filter(({ field }) => mentions(field.key.join('.'), component)),
    own.filter(({ field }) => mentions(field.chart ?? '', component)),
    own.filter(isMain),
    own.filter(it => !isDependency(it)),
  ];
}

/**
 * Finds the component's image, or else its chart, and every place that has it.
 *
 * @param candidates - the places that belong to an environment
 */
export function chooseArtifact(
  all: Place[],
  candidates: Candidate[],
  search: ScopedSearch,
  guess: (text: string) => void,
): { artifact: Artifact; places: Place[] } {
  const { component, image, stages } = search;
  const byRank = [...candidates].sort(
    (a, b) => a.environment.rank - b.environment.rank,
  );
  // No name is needed if the user gave the paths, or there is only one image.
  const given = stages.length > 0 ? byRank : [];
  const only = unique(all.map(nameOf)).length === 1 ? [...byRank, ...all] : [];
  const ranks = unique(byRank.map(({ environment }) => environment.rank));
  const isOpen = ({ field }: Place) => !image || !field.repository;
  const nameless = byRank.filter(it => search.isScoped && !it.field.repository);
  // A dependency can be the only image, if CI passes that of the component.
  const isPossible = (it: Place) => !it.field.repository || !isDependency(it);
  const found = [
    ...related(byRank, stages.length > 0 ? byRank : all, search),
    given.filter(isOpen).filter(isMain),
    given.filter(isOpen).filter(isPossible),
    ...related(all, all, search),
    only.filter(
      it =>
        (isOpen(it) || isAlias(it.field)) &&
        isPossible(it) &&
        (it.field.repository || ranks.length > 1),
    ),
    nameless.filter(isMain),
    nameless.every(it => it.field.file === nameless[0].field.file)
      ? []
      : nameless,
  ].find(places => places.length > 0);

  // A values file can omit the repository that another one has for that key.
  const own = namedAfter(all, component);
  const isLike = (a: Place, b: Place) =>
    a.field.repository
      ? nameOf(a) === nameOf(b) && !a.field.chart === !b.field.chart
      : `${a.field.key}` === `${b.field.key}`;
  const hasName = ({ field }: Place) =>
    !field.chart &&
    lastSegment(field.repository ?? '') === lastSegment(image ?? component);
  const exact = found?.find(hasName);
  const first = exact ?? found?.find(it => it.field.repository) ?? found?.[0];
  // One use of the name outside the component's own files can be a fork or a copy.
  const isStray =
    !image &&
    found?.length === 1 &&
    own.length > 0 &&
    stages.length === 0 &&
    !own.some(it => isLike(it, found[0]));
  if (
    !found ||
    !first ||
    isStray ||
    (!exact && !found.every(it => isLike(it, first)))
  ) {
    throw whichImage(found && [...found, ...own], all, search);
  }

  const { field } = first;
  const repository =
    image ?? field.repository ?? all.find(hasName)?.field.repository;
  if (!repository) {
    throw new Question(
      `${field.path} sets ${field.key.join(
        '.',
      )}, but not the image's repository, such as ghcr.io/acme/shop.`,
      [{ image: IMAGE_PLACEHOLDER }],
    );
  }
  if (!exact) {
    guess(describeChoice(field, component, repository));
  }
  const isOwn = (place: Place) =>
    own.includes(place) ||
    given.some(it => it.field === place.field) ||
    found.some(
      it =>
        it.field.repository && it.field.repository === place.field.repository,
    );
  const places = all.filter(place =>
    found.some(
      it => it.field === place.field || (isLike(place, it) && isOwn(place)),
    ),
  );
  if (!image && places.every(it => isAlias(it.field))) {
    throw new Question(
      `${field.path} has only the placeholder ${repository}, but not the image's repository.`,
      [{ image: IMAGE_PLACEHOLDER }],
    );
  }
  return { artifact: { repository, chart: field.chart }, places };
}

function describeChoice(field: VersionField, name: string, image: string) {
  if (field.chart) {
    return `${name} is released as the chart ${field.chart}. To release an image, set --image.`;
  }
  return field.repository
    ? `The version of ${name} is the tag of ${image}. To change that, set --image.`
    : `The version of ${name} is the tag of ${image}, in ${field.key.join(
        '.',
      )}.`;
}

function whichImage(
  found: Place[] | undefined,
  all: Place[],
  it: ScopedSearch,
) {
  const images = unique(
    (found ?? all).flatMap(({ field }) =>
      field.chart ? [] : field.repository ?? [],
    ),
  );
  // A path with the component's name outweighs any words that an image shares with it.
  const score = (image: string) =>
    (all.some(
      ({ field }) =>
        field.repository === image && mentions(field.path, it.component),
    )
      ? 100
      : 0) + wordsOf(image).filter(word => mentions(it.component, word)).length;
  const likely = found ? images : images.filter(image => score(image) > 0);
  // Outside the component's own folder, `database.image` is unlikely to be its image.
  const isPlausible = (place: Place) =>
    it.isScoped || isMain(place) || place.field.key.includes('containers');
  const unrelated = images.filter(image =>
    all.some(place => place.field.repository === image && isPlausible(place)),
  );
  const choices = (likely.length > 0 ? likely : unrelated).sort(
    (a, b) => score(b) - score(a),
  );
  // The component's image can be one that the files do not name.
  if (
    found?.some(({ field }) => !field.repository) &&
    !choices.some(image => mentions(image, it.component))
  ) {
    choices.unshift(IMAGE_PLACEHOLDER);
  }
  const problem = found
    ? `Several images or versions could be that of ${it.component}.`
    : `No version of ${it.image ?? it.component} found.`;
  return choices.length > 0 && !it.image
    ? new Question(
        problem,
        choices.map(image => ({ image })),
      )
    : new CliError(
        'usage',
        `${problem} The command reads image tags and chart versions in YAML files. Check the name, or set --image. If CI passes the version, set it in a file for each environment, or write the pipeline by hand.`,
      );
}
