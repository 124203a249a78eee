import { posix } from 'node:path';
import {
  environmentOf,
  FILLER,
  namesProduction,
  PRODUCTION_RANK,
  rankOf,
  wordsOf,
} from '../generate/environmentNames';
import { unique } from '../generate/lists';
import { toName } from '../generate/names';
import { Candidate } from './candidates';
import { NamedStage, Place, Stage } from './model';

export const isDeployed = (it: Pick<Stage, 'controllers'>) =>
  it.controllers.length > 0;
export const pathsOf = (places: Place[]) => unique(places.map(it => it.path));
export const hasProduction = (stages: Stage[]) =>
  stages.some(it => namesProduction(wordsOf(it.name)));

/** Whether the last stage is named for an environment before production. */
export const endsEarly = (stages: Stage[]) =>
  !hasProduction(stages) && rankOf(wordsOf(stages.at(-1)!.name)) >= 0;

/** Groups the fields into stages, upstream first. */
export function toStages(candidates: Candidate[]): Stage[] {
  return [...Map.groupBy(candidates, it => stageName(it, candidates)).values()]
    .map(group => ({
      name: stageName(group[0], candidates),
      rank: group[0].rank,
      fields: unique(group.map(({ field }) => field)),
      controllers: unique(group.flatMap(({ controllers }) => controllers)),
    }))
    .sort((a, b) => a.rank - b.rank || a.name.localeCompare(b.name));
}

/** Returns the values of `--stage` that select the same stages. */
export function toNamedStages(stages: Stage[]): NamedStage[] {
  return stages.flatMap(({ name, fields }) =>
    unique(fields.map(({ path }) => path)).map(path => ({ name, path })),
  );
}

/** Names paths by the words in which they differ, and puts them in a likely order. */
export function proposeStages(
  paths: string[],
  known: NamedStage[],
  component: string,
  fallback = 'production',
): NamedStage[] {
  const all = [...paths, ...known.map(({ path }) => path)];
  const wordsIn = (path: string) =>
    wordsOf(path.replace(/([a-z]{3})(dev|int|stg|prod)\b/g, '$1-$2'));
  const stages = [...known];
  const isOneFolder = unique(all.map(it => posix.dirname(it))).length === 1;
  // The manifests of one folder and environment form one stage.
  const stageOf = (path: string) => {
    const { dir, base } = posix.parse(path);
    const words = wordsIn(base).filter(word => rankOf([word]) >= 0);
    const isManifest = /\.(ya?ml|tmpl)$/.test(base) && !/values/.test(path);
    return isManifest && (words.length > 0 || !isOneFolder)
      ? `${dir}/${words}`
      : path;
  };
  // In dev/shop-staging, `dev` names a cluster with several environments.
  const isCluster = (word: string) =>
    rankOf([word]) >= 0 &&
    known.some(
      it => wordsIn(it.path).includes(word) && !it.name.includes(word),
    );
  for (const group of Map.groupBy(paths, stageOf).values()) {
    // The name decides whether a stage is production, so it keeps the environment.
    const own = environmentOf(group[0], component)?.words ?? [];
    const isEnvironment = (word: string) =>
      own.includes(word) && rankOf([word]) >= 0;
    const words = wordsIn(
      group.length > 1 ? stageOf(group[0]) : group[0],
    ).filter(
      word =>
        !FILLER.test(word) &&
        !isCluster(word) &&
        (isEnvironment(word) ||
          !all.every(other => wordsIn(other).includes(word))),
    );
    const taken = stages.map(({ name }) => name);
    const name = toName(unique(words).join('-') || fallback, taken);
    stages.push(...group.map(path => ({ name, path })));
  }
  const rank = ({ name }: NamedStage) => {
    const usual = rankOf(wordsOf(name));
    return usual < 0 ? PRODUCTION_RANK - 0.5 : usual;
  };
  return stages.sort((a, b) => rank(a) - rank(b));
}

/** Omits the words that all environments share, and adds subfolders such as regions. */
function stageName(candidate: Candidate, all: Candidate[]): string {
  const wordsIn = ({ words, rest = [], field }: Candidate) => [
    ...words,
    ...rest.slice(0, field.file === field.path ? -1 : undefined),
  ];
  const words = wordsIn(candidate);
  const isDistinctive = (word: string) =>
    rankOf([word]) >= 0 || all.some(other => !wordsIn(other).includes(word));
  return toName(unique(words.filter(isDistinctive)).join('-') || words[0]);
}
