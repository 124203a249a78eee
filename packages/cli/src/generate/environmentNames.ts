/** The usual names of environments, in the order of a release. */
const RANKS = [
  /^(dev|devel|develop|development|sandbox)$/,
  /^(test|testing|tst|qa|sit|int|integration|e2e)$/,
  /^(staging|stage|stag|stg|uat|acc|acceptance|perf|homolog|hml)$/,
  /^(preprod|preproduction|canary)$/,
  /^(prod|production|prd|live)$/,
];

export const PRODUCTION_RANK = RANKS.length - 1;

/** Words of a file name that do not distinguish environments. */
export const FILLER =
  /^(values?|env|overlay|ya?ml|gotmpl|app|application|release|patch)$/;

export function wordsOf(text: string): string[] {
  return text
    .replace(/([a-z])([A-Z])/g, '$1-$2')
    .toLowerCase()
    .replace(/\b(pre|non)[-_]prod/g, '$1prod')
    .split(/[^a-z0-9]+/)
    .filter(Boolean);
}

/** Whether a text contains a name as whole words. */
export function mentions(text: string, name: string): boolean {
  return `-${wordsOf(text).join('-')}-`.includes(
    `-${wordsOf(name).join('-')}-`,
  );
}

/** The position of an environment in a release, or -1 for other words. */
export function rankOf(words: string[]): number {
  return Math.max(
    -1,
    ...words.map(word =>
      RANKS.findIndex(names => names.test(word.replace(/\d+$/, ''))),
    ),
  );
}

/** The words that name no environment. Equal for `values-dev` and `values-prod`. */
export function withoutEnvironment(text: string): string {
  return wordsOf(text)
    .filter(word => rankOf([word]) < 0)
    .join('-');
}

export function namesProduction(words: string[]): boolean {
  return rankOf(words) === PRODUCTION_RANK;
}

export interface Environment {
  rank: number;
  /** The words of the path segment that names it. */
  words: string[];
  /** The path before that segment. */
  parent: string;
  /** The path segments after it. */
  rest: string[];
}

/** Finds the environment that a path names. `component` is never part of it. */
export function environmentOf(
  path: string,
  component: string,
): Environment | undefined {
  const segments = path.split('/');
  const named = segments.map(segment =>
    wordsOf(
      `-${wordsOf(segment).join('-')}-`.replace(
        `-${wordsOf(component).join('-')}-`,
        '-',
      ),
    ).filter(word => !FILLER.test(word)),
  );
  const index = named.findLastIndex(words => rankOf(words) >= 0);
  return index < 0
    ? undefined
    : {
        rank: rankOf(named[index]),
        words: named[index],
        parent: segments.slice(0, index).join('/'),
        rest: segments.slice(index + 1),
      };
}
