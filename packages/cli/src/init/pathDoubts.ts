import { dirname } from 'node:path/posix';
import {
  environmentOf,
  mentions,
  namesProduction,
  rankOf,
  wordsOf,
} from '../generate/environmentNames';
import { unique } from '../generate/lists';
import { branchOf } from './branches';
import { mayBeDeployed } from './deployers';
import { inputsOf, otherPlaces, setsArtifact } from './leftOut';
import { isInside } from './Manifests';
import { Place, Request, Stage } from './model';
import { overlayAt } from './overlays';
import { toDoubt } from './question';
import { hasProduction, isDeployed, pathsOf } from './stages';

const NO_STAGE = /\b(bases?|common|shared|local)\b/;
const UNUSED = /\b(old|bak|backup|legacy|deprecated|archived?|tmp|secrets?)\b/;

/**
 * Returns why these may be the wrong stages. The doubts depend only on the
 * stages, so a proposal has the same ones as the command that selects it.
 */
export function pathDoubts(stages: Stage[], places: Place[], request: Request) {
  const { component, named, checkout } = request;
  const isNamed = named.length > 0;
  const { undeployed, outliers, isElsewhere } = findSuspects(stages, request);
  const { deployed, likely } = missingPaths(places, stages, request);
  const unexplained = stages
    .filter(it => !isDeployed(it))
    .flatMap(it => pathsOf(it.fields))
    .filter(it => !environmentOf(it, component) && !undeployed.includes(it));
  const misnamed = stages
    .filter(it => !hasProduction([it]))
    .filter(it => it !== stages.at(-1) || rankOf(wordsOf(it.name)) >= 0)
    .flatMap(it => pathsOf(it.fields))
    .filter(it => namesProduction(environmentOf(it, component)?.words ?? []));
  const pinned = stages.flatMap(stage => {
    const revision = stage.controllers.find(it => it.revision)?.revision;
    return revision && revision !== branchOf(stage, checkout)
      ? `${stage.name} deploys ${revision.replace(
          'refs/tags/',
          'the git tag ',
        )}`
      : [];
  });
  return [
    ...toDoubt(
      'Several folders have the same environments',
      findRivals(stages, component),
      isNamed,
    ),
    ...toDoubt(
      'No Application or Flux object here is known to deploy',
      undeployed,
      isNamed || isElsewhere,
    ),
    ...toDoubt(
      'These paths may be unused, or only for local use or tests',
      outliers,
      isNamed,
    ),
    ...toDoubt('These paths are deployed, but in no stage', deployed, isNamed),
    ...toDoubt('These left-out paths may be stages', likely, isNamed),
    ...toDoubt(
      'No name or object confirms that these paths are environments',
      unexplained,
      isNamed,
    ),
    ...toDoubt(
      'These paths are named for production, but their stages are not',
      misnamed,
      isNamed,
    ),
    ...toDoubt(
      `A commit to ${checkout.branch} deploys nothing until you change the revision`,
      pinned,
      true,
    ),
  ];
}

/** Finds the paths of these stages that the repository gives a reason to omit. */
export function findSuspects(stages: Stage[], request: Request) {
  const { component, checkout } = request;
  const unknown = pathsOf(
    stages
      .filter(it => !isDeployed(it))
      .flatMap(it => it.fields)
      .filter(it => !mayBeDeployed(it, checkout)),
  );
  const undeployed = checkout.controllers.length > 0 ? unknown : [];
  const isElsewhere = stages.some(isDeployed) && servesOneEnvironment(request);
  // Folders such as test/e2e and hack/dev only have the name of an environment.
  const environments = stages
    .flatMap(it => pathsOf(it.fields))
    .flatMap(path => environmentOf(path, component) ?? []);
  const main = [...Map.groupBy(environments, it => it.parent).values()].filter(
    group => unique(group.map(it => it.rank)).length > 1,
  );
  const isApart = (path: string) => {
    const own = environmentOf(path, component);
    return (
      own &&
      own.rank <= rankOf(['test']) &&
      main.length > 0 &&
      !main.some(([it]) => it.parent === own.parent)
    );
  };
  const unused = pathsOf(
    stages.filter(it => UNUSED.test(it.name)).flatMap(it => it.fields),
  );
  const outliers = unknown.filter(it => isApart(it) || unused.includes(it));
  const suspects = [...(isElsewhere ? [] : undeployed), ...outliers];
  return { undeployed, isElsewhere, outliers, suspects };
}

/** Returns the folders of the stages, if two of them have the same environment. */
export function findRivals(stages: Stage[], component: string): string[] {
  const environments = stages
    .flatMap(({ name, fields }) =>
      fields.map(
        it =>
          environmentOf(it.path, component) ?? {
            rank: rankOf(wordsOf(name)),
            parent: undefined,
          },
      ),
    )
    .filter(it => it.rank >= 0);
  const layouts = [...Map.groupBy(environments, it => `${it.parent}`).values()];
  const ranks = layouts.flatMap(layout => unique(layout.map(it => it.rank)));
  return unique(ranks).length < ranks.length
    ? layouts.map(([it]) => it.parent || '.').sort()
    : [];
}

/**
 * Whether the controllers in this repository name at most one environment. The
 * controllers of the other environments are then probably declared elsewhere.
 */
function servesOneEnvironment({ component, checkout }: Request) {
  const ranks = checkout.controllers
    .flatMap(it => [it.name, it.manifest.file, ...it.folders, ...it.valueFiles])
    .flatMap(text => environmentOf(text, component)?.rank ?? []);
  return unique(ranks).length <= 1;
}

/** The paths in no stage that a controller deploys, and those that look like stages. */
export function missingPaths(all: Place[], stages: Stage[], request: Request) {
  const { component, checkout } = request;
  const written = stages.flatMap(({ fields }) => fields.map(it => it.file));
  // If no stage is production yet, any place may be production, even one that is not
  // known to set the component's version.
  const places = all.filter(
    it => !hasProduction(stages) || setsArtifact(it, stages, request),
  );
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
  // Whether the controllers show which paths are deployed. They do not if a stage has
  // no controller, or if an ApplicationSet has unresolved placeholders in its paths.
  const isExplained =
    stages.every(isDeployed) &&
    !checkout.controllers.some(it => `${it.folders}`.includes('{{'));
  const ranks = stages.map(it => rankOf(wordsOf(it.name)));
  const isLikely = ({ path, isInherited, overlayImage }: Place) => {
    const rank = environmentOf(path, component)?.rank;
    // A values file without a version, such as one for secrets, adds to a stage's own.
    const isLayer = isInherited && !overlayImage;
    return rank === undefined
      ? stages.length < 2 || (!isExplained && separate.length > stages.length)
      : !ranks.includes(rank) ||
          (!isExplained && !isLayer && mentions(path, component));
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
