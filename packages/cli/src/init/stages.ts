import { posix } from 'node:path';
import {
  FILLER,
  PRODUCTION_RANK,
  rankOf,
  wordsOf,
} from '../generate/environmentNames';
import { groupBy, unique } from '../generate/lists';
import { toName } from '../generate/names';
import { Candidate, NamedStage } from './candidates';
import { Controller } from './controllers';
import { isInside } from './Manifests';
import { Question } from './question';
import { VersionField } from './VersionField';

export interface Stage {
  name: string;
  /** Stages of one rank are parallel. */
  rank: number;
  fields: VersionField[];
  controllers: Controller[];
}

/** Groups the fields into stages, upstream first. */
export function toStages(candidates: Candidate[]): Stage[] {
  return groupBy(candidates, it => stageName(it, candidates))
    .map(group => ({
      name: stageName(group[0], candidates),
      rank: group[0].environment.rank,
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
  known: NamedStage[] = [],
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
  for (const group of groupBy(paths, stageOf)) {
    const words = wordsIn(
      group.length > 1 ? stageOf(group[0]) : group[0],
    ).filter(
      word =>
        !FILLER.test(word) &&
        !all.every(other => wordsIn(other).includes(word)),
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
  const wordsIn = ({ environment, field }: Candidate) => [
    ...environment.words,
    ...environment.rest.slice(0, field.file === field.path ? -1 : undefined),
  ];
  const words = wordsIn(candidate);
  const isDistinctive = (word: string) =>
    rankOf([word]) >= 0 || all.some(other => !wordsIn(other).includes(word));
  return toName(unique(words.filter(isDistinctive)).join('-') || words[0]);
}

/**
 * Chooses among folders that each have the same environments.
 *
 * @param unnamed - paths that have a version, but name no environment
 */
export function withOneLayout(
  candidates: Candidate[],
  unnamed: string[],
  guess: (text: string) => void,
): Candidate[] {
  const layouts = groupBy(candidates, ({ environment }) => environment.parent);
  const ranksOf = (layout: Candidate[]) =>
    unique(layout.map(({ environment }) => environment.rank));
  const ranks = layouts.flatMap(ranksOf);
  const parents = layouts.map(([{ environment }]) => environment.parent || '.');
  if (unique(ranks).length === ranks.length) {
    if (layouts.length > 1) {
      guess(`The environments in ${parents.join(' and ')} form one pipeline.`);
    }
    return candidates;
  }
  // Prefer the folder that a controller deploys, and then the larger one.
  const score = (layout: Candidate[]) =>
    (layout.some(({ controllers }) => controllers.length > 0) ? 100 : 0) +
    ranksOf(layout).length;
  const [best, next] = layouts.sort((a, b) => score(b) - score(a));
  if (score(best) === score(next)) {
    const all = proposeStages(unique(candidates.map(it => it.field.path)));
    const answers = layouts.map(layout =>
      proposeStages(
        unnamed.filter(it => isInside(it, layout[0].environment.parent)),
        toNamedStages(toStages(layout)),
      ),
    );
    throw new Question(
      `Several folders have the same environments: ${parents.join(', ')}.`,
      [...answers, all].map(stages => ({
        stages,
      })),
    );
  }
  return best;
}
