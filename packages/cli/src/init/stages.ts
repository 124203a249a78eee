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
  for (const path of paths) {
    const words = wordsIn(path).filter(
      word =>
        !FILLER.test(word) &&
        !all.every(other => wordsIn(other).includes(word)),
    );
    const taken = stages.map(({ name }) => name);
    stages.push({
      name: toName(unique(words).join('-') || fallback, taken),
      path,
    });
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

/** Chooses among folders that each have the same environments. */
export function withOneLayout(
  candidates: Candidate[],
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
    throw new Question(
      `Several folders have the same environments: ${parents.join(', ')}.`,
      [...layouts.map(it => toNamedStages(toStages(it))), all].map(stages => ({
        stages,
      })),
    );
  }
  return best;
}
