import { basename, dirname, join } from 'node:path/posix';
import {
  environmentOf,
  mentions,
  namesProduction,
  wordsOf,
} from '../generate/environmentNames';
import { groupBy, unique } from '../generate/lists';
import { environmentIn } from './branches';
import { Candidate, toCandidates, withoutOverridden } from './candidates';
import { isNamedAfter } from './chooseArtifact';
import { mayBeDeployed } from './deployers';
import { inputsOf, otherPlaces } from './leftOut';
import { isInside } from './Manifests';
import { NamedStage, Place, Request, Stage } from './model';
import { overlayAt } from './overlays';
import { toDoubt } from './question';
import { proposeStages, toNamedStages, toStages } from './stages';

const NO_STAGE = /\b(bases?|common|shared|local)\b/;

const isDeployed = (it: Candidate | Stage) => it.controllers.length > 0;
const pathsOf = (places: Place[]) => unique(places.map(it => it.path));
const hasProduction = (stages: Stage[]) =>
  stages.some(it => namesProduction(wordsOf(it.name)));

/** Groups the places of one artifact into stages, with any doubts and alternatives. */
export function findStages(places: Place[], request: Request) {
  const { component, named, checkout } = request;
  const candidatesOf = (list: NamedStage[]) =>
    withoutOverridden(toCandidates(places, list, component), checkout);
  const candidates = candidatesOf(named);
  const chosen =
    named.length > 0 ? candidates : preferred(candidates, component);
  const stages = toStages(chosen);
  const layouts = groupBy(chosen, it => `${it.parent}`);
  const ranks = layouts.flatMap(layout => unique(layout.map(it => it.rank)));
  const rivals = unique(ranks).length < ranks.length ? layouts : [];
  const undeployed = stages
    .filter(it => checkout.controllers.length > 0 && !isDeployed(it))
    .flatMap(it => it.fields)
    .filter(it => !mayBeDeployed(it, checkout));
  const { deployed, likely } = missingPaths(places, stages, request);
  const isNamed = named.length > 0;
  const folders = rivals.map(([it]) => it.parent || '.');
  const doubts = [
    ...toDoubt('Several folders have the same environments', folders, isNamed),
    ...toDoubt(
      'No Application or Flux object here is known to deploy',
      pathsOf(undeployed),
      isNamed || (stages.some(isDeployed) && servesOneEnvironment(request)),
    ),
    ...toDoubt('These paths are deployed, but in no stage', deployed, isNamed),
    ...toDoubt('These paths may be stages', isNamed ? [] : likely, false),
  ];

  const extend = (known: Stage[], paths: string[]) => {
    const fallback = hasProduction(known)
      ? 'default'
      : environmentIn(checkout.branch);
    const list = proposeStages(paths, toNamedStages(known), fallback);
    return list.length > 0 ? toStages(candidatesOf(list)) : [];
  };
  const missing = [...deployed, ...likely];
  const included = places
    .filter(it => deployed.includes(it.path))
    .flatMap(it => inputsOf(it, checkout));
  const live = stages.filter(
    it => isDeployed(it) && !included.includes(it.fields[0].file),
  );
  // Paths in other folders are more likely another component than another stage.
  const paths = pathsOf(chosen.map(it => it.field));
  const areas = (it: string) => [dirname(it), join(it, '../..', basename(it))];
  const isNearby = (path: string) =>
    paths.some(it => areas(it).some((area, i) => area === areas(path)[i]));
  const nearby = extend(stages, missing.filter(isNearby));
  const first = hasProduction(nearby) && nearby.every(isDeployed) ? nearby : [];
  const separate = rivals.map(layout =>
    extend(
      toStages(layout),
      missing.filter(it => isInside(it, layout[0].parent!)),
    ),
  );
  const proposals =
    rivals.length > 0
      ? [...separate, extend([], [...paths, ...missing])]
      : [first, extend(stages, missing), extend(live, deployed), stages];
  const alternatives = isNamed ? [stages] : proposals;
  return { stages, doubts, alternatives: alternatives.filter(it => it.length) };
}

/** If all objects are for one environment, those of the others are probably elsewhere. */
function servesOneEnvironment({ component, checkout }: Request) {
  const ranks = checkout.controllers
    .flatMap(it => [it.name, it.manifest.file, ...it.folders, ...it.valueFiles])
    .flatMap(text => environmentOf(text, component)?.rank ?? []);
  return unique(ranks).length <= 1;
}

/** Prefers the folders that are deployed, and then those with the component's name. */
function preferred(candidates: Candidate[], component: string) {
  const deployed = candidates.filter(isDeployed);
  // Beside dev/shop-staging, the environment of dev/shop-demo is unknown.
  const isInCluster = ({ field, rank, rest: [name = ''] = [] }: Candidate) =>
    name.startsWith(`${component}-`) &&
    candidates.some(
      it => it.rank > rank && isInside(field.path, `${it.parent}/${name}`),
    );
  const live = candidates
    .filter(it => !isInCluster(it))
    .filter(
      ({ parent, rank }) =>
        deployed.some(it => it.parent === parent) ||
        !deployed.some(it => it.rank === rank),
    );
  const own = live.filter(it => isNamedAfter(it.field, component));
  const ranks = unique(own.map(it => it.rank));
  const isAlike = (a: Candidate) =>
    own.some(b => a.parent === b.parent && `${a.rest}` === `${b.rest}`);
  return live.filter(it =>
    ranks.includes(it.rank)
      ? own.includes(it)
      : ranks.length < 2 || isAlike(it),
  );
}

/** The paths in no stage that a controller deploys, and those that look like stages. */
function missingPaths(places: Place[], stages: Stage[], request: Request) {
  const { component, checkout } = request;
  const written = stages.flatMap(({ fields }) => fields.map(it => it.file));
  const others = otherPlaces(places, stages, checkout);
  // An overlay that only includes a stage gets its version from that stage,
  // unless it adds containers with the image.
  const wraps = (it: Place, files: string[]) =>
    it.isInherited && inputsOf(it, checkout).some(f => files.includes(f));
  const hasMore = (place: Place) => {
    const covered = stages
      .flatMap(it => it.fields)
      .filter(it => wraps(place, [it.file]))
      .flatMap(it => overlayAt(it.path, checkout.overlays)?.files ?? it.file);
    return overlayAt(place.path, checkout.overlays)?.images.some(
      it =>
        it.repository === place.repository &&
        !covered.includes(it.manifest.file),
    );
  };
  const separate = others.filter(it => !wraps(it, written) || hasMore(it));
  // A base or a chart can be deployed as it is, too.
  const defaults = places.filter(
    it =>
      it.tag &&
      !it.isInherited &&
      !written.some(file => file === it.file || dirname(file) === it.path) &&
      !others.includes(it),
  );
  const accounted = [...stages, ...others].flatMap(it => it.controllers);
  const deployed = [
    ...separate.filter(it => it.controllers.length > 0),
    ...defaults.filter(({ controllers }) =>
      controllers.some(
        it => it.kind !== 'HelmRelease' && !accounted.includes(it),
      ),
    ),
  ];
  // The paths of an ApplicationSet can be unknown.
  const isExplained =
    stages.every(isDeployed) &&
    !checkout.controllers.some(it => `${it.folders}`.includes('{{'));
  const isLikely = ({ path }: Place) => {
    const rank = environmentOf(path, component)?.rank;
    return rank === undefined
      ? stages.length < 2 || (!isExplained && separate.length > stages.length)
      : !stages.some(it => it.rank === rank) ||
          (!isExplained && mentions(path, component));
  };
  const likely = hasProduction(stages)
    ? // The folder around production is its default, not another stage.
      separate.filter(
        it => isLikely(it) && !written.some(f => isInside(f, it.path)),
      )
    : [...separate, ...(stages.length > 0 ? defaults : [])];
  const possible = likely.filter(it => !NO_STAGE.test(it.path));
  const pinned = possible.filter(it => !it.isInherited).map(it => it.file);
  const isPossible = (it: Place) =>
    !wraps(it, pinned) && !deployed.includes(it) && !it.tag?.includes('${');
  return {
    deployed: pathsOf(deployed),
    likely: pathsOf(possible.filter(isPossible)),
  };
}
