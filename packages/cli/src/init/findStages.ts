import { posix } from 'node:path';
import { CliError } from '../exitCodes';
import {
  environmentOf,
  mentions,
  namesProduction,
  wordsOf,
} from '../generate/environmentNames';
import { groupBy, unique } from '../generate/lists';
import { environmentIn } from './branches';
import {
  Candidate,
  NamedStage,
  Place,
  toCandidates,
  toPlace,
  withoutOverridden,
} from './candidates';
import { Checkout } from './checkout';
import { Artifact, chooseArtifact, namedAfter, Search } from './chooseArtifact';
import { isInside } from './Manifests';
import { Question } from './question';
import {
  proposeStages,
  Stage,
  toNamedStages,
  toStages,
  withOneLayout,
} from './stages';
import { VersionField } from './VersionField';
import { Repository, versionFields } from './versionFields';

const NO_STAGE = /\b(bases?|common|shared|local)\b/;

/**
 * Finds the component's stages, and the other places that have its version.
 *
 * @throws Question if the names in the repository do not decide
 */
export function findStages(
  checkout: Checkout,
  repository: Repository,
  search: Search,
  guess: (text: string) => void,
) {
  const { component, stages: named } = search;
  const { folder, url } = checkout;
  const everywhere = versionFields(repository).map(field =>
    toPlace(field, repository),
  );
  const inFolder = everywhere.filter(it => isInside(it.field.path, folder));
  const candidates = toCandidates(inFolder, search);
  named.forEach(stage => assertReadable(stage, checkout));
  const { artifact, places } = chooseArtifact(
    inFolder,
    candidates,
    {
      ...search,
      isScoped: folder !== '.' || mentions(posix.basename(url), component),
    },
    guess,
  );
  const ownPlaces = namedAfter(places, component);
  // The `staging` in a chart named `staging-manager` is not an environment.
  const isOtherChart = ({ field, environment }: Candidate) =>
    named.length === 0 &&
    environment.words.length > 1 &&
    environment.rest.join() === 'values.yaml' &&
    isChartDefault(field.file, repository) &&
    ownPlaces.length > 0 &&
    !ownPlaces.some(it => it.field === field);
  const matching = candidates.filter(
    it => places.some(({ field }) => field === it.field) && !isOtherChart(it),
  );
  const own = withoutOverridden(
    named.length > 0 ? matching : withoutOtherComponents(matching, search),
    repository,
  );
  const isUnassigned = ({ field }: Place) =>
    !matching.some(it => it.field === field);
  const unnamed = otherPlaces(places, [], repository)
    .filter(it => isUnassigned(it) && !it.field.isInherited)
    .map(({ field }) => field.path)
    .filter(path => !NO_STAGE.test(path));
  const stages = toStages(withOneLayout(own, unique(unnamed), guess));
  const images = stages.flatMap(it => it.fields.map(f => f.repository));
  const outside = everywhere.filter(
    it => !inFolder.includes(it) && it.field.repository === artifact.repository,
  );
  // Another team's image can have the same last segment.
  const others = otherPlaces(
    [...places, ...outside],
    stages,
    repository,
  ).filter(
    it =>
      stages.length === 0 ||
      ownPlaces.includes(it) ||
      images.includes(it.field.repository) ||
      it.field.repository === artifact.repository,
  );

  if (named.length > 0) {
    assertComplete(named, stages, artifact);
  } else {
    // `shop-prod-eu` next to `shop-prod` is a region or another component.
    const variants = others.filter(
      it =>
        places.includes(it) &&
        !it.field.isInherited &&
        mentions(it.field.path, component),
    );
    // An overlay that sets the version of all its components is named after none.
    const setsOwn = ({ field }: Place) =>
      !field.isInherited &&
      repository.overlays
        .find(it => it.folder === field.path)
        ?.bases.some(base => ownPlaces.some(it => it.field.path === base));
    const unassigned = places
      .filter(
        it => ownPlaces.length === 0 || ownPlaces.includes(it) || setsOwn(it),
      )
      .filter(isUnassigned);
    const doubtful =
      stages.length > 0 || unassigned.some(it => others.includes(it))
        ? unique([...unassigned, ...variants])
        : unassigned;
    assertCertain(stages, doubtful, others, artifact, repository, {
      ...checkout,
      component,
    });
    const order = groupBy(stages, ({ rank }) => `${rank}`).map(group =>
      group.map(({ name }) => name).join(' and '),
    );
    guess(
      `The stages are ${order.join(
        ', then ',
      )}, judging by their names. To change that, use --stage.`,
    );
  }
  return { artifact, stages, places: [...places, ...outside], others };
}

/** Components can share an image, each in folders of its own. */
function withoutOtherComponents(
  candidates: Candidate[],
  { component, image }: Search,
) {
  const named = namedAfter(candidates, component);
  const own =
    named.length > 0
      ? named
      : candidates.filter(it => it.field.repository === image);
  const ranks = unique(own.map(({ environment }) => environment.rank));
  const isCertain =
    ranks.length > 1 || own.some(it => it.controllers.length > 0);
  return candidates.filter(
    it =>
      !isCertain || own.includes(it) || !ranks.includes(it.environment.rank),
  );
}

/** The places that are neither a stage, nor an input of one, nor part of a wrapper. */
function otherPlaces(places: Place[], stages: Stage[], repository: Repository) {
  const inputsOf = ({ field, controllers }: Place) => [
    ...(repository.overlays.find(it => it.folder === field.path)?.files ?? []),
    ...repository.overlays
      .filter(it => field.path === field.file && it.files.includes(field.file))
      .flatMap(({ files }) => files.slice(0, files.indexOf(field.file))),
    ...controllers
      .filter(
        it =>
          it.valueFiles.includes(field.file) || it.manifest === field.manifest,
      )
      .flatMap(it => [
        ...it.valueFiles,
        ...it.folders.flatMap(
          path => repository.overlays.find(o => o.folder === path)?.files ?? [],
        ),
        ...it.folders.map(path => `${path}/values.yaml`),
      ]),
  ];
  const written = stages.flatMap(({ fields }) => fields.map(it => it.file));
  const inputs = new Set(
    places.flatMap(place =>
      inputsOf(place).filter(file => file !== place.field.file),
    ),
  );
  return places.filter(
    ({ field }) =>
      !written.includes(field.file) &&
      !inputs.has(field.file) &&
      !isChartDefault(field.file, repository),
  );
}

function isChartDefault(file: string, { manifests }: Repository): boolean {
  return (
    posix.basename(file) === 'values.yaml' &&
    manifests.inFile(posix.join(file, '../Chart.yaml')).length > 0
  );
}

/** Stops if a place in no stage is likely to be a missing stage. */
function assertCertain(
  stages: Stage[],
  doubtful: Place[],
  others: Place[],
  { chart, repository }: Artifact,
  { overlays }: Repository,
  { branch, component }: { branch: string; component: string },
) {
  const hasProduction = stages.some(it => namesProduction(wordsOf(it.name)));
  // Production can also be the base of the other environments, or a chart's defaults.
  const isDeployable = (place: Place) =>
    !place.field.tag?.includes('${') &&
    !NO_STAGE.test(place.field.path) &&
    (others.includes(place) ||
      (!hasProduction && stages.length > 0 && place.field.tag));
  const deployable = doubtful.filter(isDeployable).map(({ field }) => field);
  const isWrapper = ({ path, isInherited }: VersionField) =>
    isInherited &&
    overlays
      .find(({ folder }) => folder === path)
      ?.bases.some(base =>
        deployable.some(it => it.path === base && !it.isInherited),
      );
  const known = toNamedStages(stages);
  const paths = unique(
    deployable.filter(it => !isWrapper(it)).map(it => it.path),
    // The folder around production is its default, not another stage.
  ).filter(
    path => !hasProduction || !known.some(it => isInside(it.path, path)),
  );
  if (stages.length === 0 && paths.length === 0) {
    const shared = unique(doubtful.map(({ field }) => field.path)).join(', ');
    throw new CliError(
      'usage',
      `No environment found. Only a base, a variable or the defaults of a chart set the version: ${shared}. Set it in a YAML file or overlay for each environment.`,
    );
  }
  const ranks = paths.map(path => environmentOf(path, component)?.rank);
  if (
    paths.length === 0 ||
    (hasProduction &&
      stages.length > 1 &&
      paths.length <= stages.length &&
      ranks.every(rank => rank === undefined))
  ) {
    return;
  }
  const fallback = hasProduction ? 'default' : environmentIn(branch);
  const all = proposeStages(paths, known, fallback);
  // An inherited version can belong to a release that does not run the image.
  const pinned = toNamedStages(
    stages.filter(it => !it.fields[0].isInherited || !ranks.includes(it.rank)),
  );
  throw new Question(
    `Cannot tell the stages from their names. These paths may be stages, because they have ${
      chart ?? repository
    }: ${paths.join(', ')}.`,
    [all, proposeStages(paths, pinned, fallback), known]
      .filter(list => list.length > 0)
      .map(list => ({ stages: list })),
  );
}

function assertReadable({ name, path }: NamedStage, checkout: Checkout) {
  const { files, manifests } = checkout;
  if (files.includes(path) && manifests.inFile(path).length === 0) {
    throw new CliError(
      'usage',
      `Cannot read ${path}: it is not plain YAML. Move the version of ${name} to a YAML file, or write the pipeline by hand.`,
    );
  }
}

function assertComplete(named: NamedStage[], stages: Stage[], it: Artifact) {
  const missing = named.find(
    ({ path }) =>
      !stages.some(({ fields }) => fields.some(f => isInside(f.file, path))),
  );
  if (missing) {
    throw new CliError(
      'usage',
      `${missing.path} sets no version of ${
        it.chart ?? it.repository
      }. Correct --stage ${missing.name}.`,
    );
  }
}
