import { basename, dirname, join } from 'node:path/posix';
import { environmentOf } from '../generate/environmentNames';
import { unique } from '../generate/lists';
import { environmentIn } from './branches';
import { Candidate, toCandidates, withoutOverridden } from './candidates';
import { isNamedAfter } from './placeNames';
import { inputsOf } from './leftOut';
import { isInside, matchesPath } from './Manifests';
import { NamedStage, Place, Request, Stage } from './model';
import { findRivals, findSuspects, missingPaths } from './pathDoubts';
import {
  endsEarly,
  hasProduction,
  isDeployed,
  pathsOf,
  proposeStages,
  toNamedStages,
  toStages,
} from './stages';

const EXAMPLE =
  /(^|\/)(examples?|samples?|docs|testdata|fixtures)\/|[.-](example|sample)\.ya?ml$/;

/** Removes the test values of charts, and examples beside real environments. */
export function withoutFixtures(places: Place[], request: Request) {
  const { component, named, checkout } = request;
  const hasReal = places.some(
    it => environmentOf(it.path, component) && !EXAMPLE.test(it.file),
  );
  const isChartTest = (path: string) =>
    /(^|\/)(ci|tests)$/.test(dirname(path)) &&
    checkout.files.includes(join(path, '../../Chart.yaml'));
  const isNamed = ({ file }: Place) =>
    named.some(it => isInside(file, it.path));
  return places.filter(
    it =>
      isDeployed(it) ||
      isNamed(it) ||
      !(isChartTest(it.path) || (hasReal && EXAMPLE.test(it.file))),
  );
}

/** Groups the places of one artifact into stages, and proposes alternatives, likeliest first. */
export function findStages(places: Place[], request: Request) {
  const { component, named } = request;
  const candidates = candidatesOf(places, named, request);
  if (named.length > 0) {
    const stages = toStages(candidates);
    return { stages, alternatives: stages.length > 0 ? [stages] : [] };
  }
  const chosen = preferred(candidates, component);
  const stages = toStages(chosen);
  const { deployed, likely } = missingPaths(places, stages, request);
  const proposeWithout = (paths: string[]) =>
    propose(
      chosen.filter(it => !paths.includes(it.field.path)),
      { deployed, likely: likely.filter(it => !paths.includes(it)) },
      places,
      request,
    );
  const all = proposeWithout([]);
  const suspects = all.flatMap(it => findSuspects(it, request).suspects);
  const firm = proposeWithout(suspects);
  // If the paths that are not in doubt form no pipeline up to production, the doubtful
  // ones are probably stages that are deployed from elsewhere. Offer them too.
  const isEnough = firm.some(it => it.length > 1 && hasProduction(it));
  const alternatives = isEnough
    ? firm
    : [...firm.filter(it => !endsEarly(it)), ...all, ...firm];
  return { stages, alternatives };
}

function candidatesOf(places: Place[], named: NamedStage[], request: Request) {
  const { component, checkout } = request;
  return withoutOverridden(toCandidates(places, named, component), checkout);
}

/** Returns the pipelines that the chosen places can form, with or without the missing paths. */
function propose(
  chosen: Candidate[],
  { deployed, likely }: ReturnType<typeof missingPaths>,
  places: Place[],
  request: Request,
) {
  const { component, checkout } = request;
  const stages = toStages(chosen);
  const extend = (known: Stage[], paths: string[]) => {
    const fallback = hasProduction(known)
      ? 'default'
      : environmentIn(checkout.branch);
    const list = proposeStages(
      paths,
      toNamedStages(known),
      component,
      fallback,
    );
    return list.length > 0 ? toStages(candidatesOf(places, list, request)) : [];
  };
  const missing = [...deployed, ...likely];
  const paths = pathsOf(chosen.map(it => it.field));
  if (findRivals(stages, component).length > 0) {
    const separate = [
      ...Map.groupBy(chosen, it => `${it.parent}`).values(),
    ].map(layout =>
      extend(
        toStages(layout),
        missing.filter(it => isInside(it, layout[0].parent!)),
      ),
    );
    const combined = extend([], [...paths, ...missing]);
    return [...separate, combined].filter(it => it.length > 0);
  }
  const included = places
    .filter(it => deployed.includes(it.path))
    .flatMap(it => inputsOf(it, checkout));
  const live = stages.filter(
    it => isDeployed(it) && !included.includes(it.fields[0].file),
  );
  // Paths in other folders are more likely another component than another stage.
  const areas = (it: string) => [dirname(it), join(it, '../..', basename(it))];
  const isNearby = (path: string) =>
    paths.some(it => areas(it).some((area, i) => area === areas(path)[i])) ||
    chosen.some(
      ({ parent, rest }) =>
        rest && matchesPath(join(parent!, '*', ...rest), path),
    );
  const nearby = extend(stages, missing.filter(isNearby));
  return [
    hasProduction(nearby) && nearby.every(isDeployed) ? nearby : [],
    extend(stages, missing),
    deployed.length > 0 ? extend(live, deployed) : [],
    stages,
  ].filter(it => it.length > 0);
}

/** Prefers the folders that are deployed, and then those with the component's name. */
function preferred(candidates: Candidate[], component: string) {
  const deployed = candidates.filter(isDeployed);
  // If dev/shop-staging exists, `dev` names a cluster with several environments. It
  // then says nothing about the environment of dev/shop-demo.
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
