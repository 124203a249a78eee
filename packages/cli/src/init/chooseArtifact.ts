import {
  FILLER,
  mentions,
  rankOf,
  wordsOf,
} from '../generate/environmentNames';
import { groupBy, unique } from '../generate/lists';
import { toCandidates } from './candidates';
import { IMAGE_PLACEHOLDER, lastSegment } from './imageValues';
import { Place, Request } from './model';
import { isAlias, nameOf } from './VersionField';

/** Whether a file, folder or object has exactly this name, apart from its environment. */
function bearsName(texts: string[], name: string): boolean {
  const bare = (text: string) =>
    `${wordsOf(text).filter(it => rankOf([it]) < 0 && !FILLER.test(it))}`;
  return texts
    .map(text => text.replace(/\..*/, ''))
    .some(text => text === name || (bare(name) && bare(text) === bare(name)));
}

export const isNamedAfter = ({ path, controllers }: Place, name: string) =>
  bearsName([...path.split('/'), ...controllers.map(it => it.name)], name);

/** Whether a key such as `shop.image.tag` or `SHOP_VERSION` has exactly this name. */
const hasKey = ({ repository, key }: Place, name: string) =>
  !repository &&
  key
    .map(
      it => `${wordsOf(`${it}`).filter(w => !/^(image|tag|version)$/.test(w))}`,
    )
    .findLast(Boolean) === `${wordsOf(name)}`;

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
  const hasName = ({ chart, repository = '', overlayImage = '' }: Place) =>
    !chart && [repository, overlayImage].map(lastSegment).includes(wanted);

  function toChoice(found: Place[]) {
    const first = found.find(hasName) ?? found[0];
    // A values file can omit the repository that another one has for that key.
    const alike = all.filter(it =>
      it.repository
        ? found.some(other => nameOf(other) === nameOf(it))
        : found.includes(it) ||
          (own.includes(it) && found.some(f => `${f.key}` === `${it.key}`)) ||
          (hasName(first) && hasKey(it, component)),
    );
    const places = alike.filter(
      it => !it.isLoose || alike.every(f => f.isLoose || f.file !== it.file),
    );
    const { repository = IMAGE_PLACEHOLDER } =
      [first, ...all.filter(hasName)].find(
        it => it.repository && !isAlias(it),
      ) ?? {};
    return {
      artifact: { repository: image ?? repository, chart: first.chart },
      places,
    };
  }
  const toChoices = (places: Place[]) => groupBy(places, nameOf).map(toChoice);

  const exact = pool.filter(it => it.namedBy ?? hasName(it));
  const open = pool.filter(it => !image || !it.repository);
  const likely = open.filter(it => !it.isLoose && !isDependency(it));
  const isScoped =
    checkout.folder !== '.' || mentions(lastSegment(checkout.url), component);
  const inOwn = likely.filter(it =>
    own.length > 0 ? own.includes(it) : isScoped && !it.repository,
  );
  const matches = [
    open.filter(it => !it.isLoose && hasKey(it, component)),
    open.filter(
      it => it.chart === wanted || (inOwn.includes(it) && isMain(it)),
    ),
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
  const isOnlyImage =
    unique(pool.map(nameOf)).length === 1 &&
    pool.some(it => likely.includes(it) || isAlias(it)) &&
    (staged.length > 1 || pool.some(it => it.repository)) &&
    !checkout.files.some(file => bearsName(file.split('/'), component));
  if (isOnlyImage) {
    return { choices: [toChoice(pool)], isCertain: true, isOnlyImage };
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
