import { escape, Minimatch } from 'minimatch';
import { z } from 'zod';
import { formatInline } from '../lib/formatInline';

/** The pattern that covers a whole repository. */
const ALL_FILES = '**';

const MAX_LISTED_PATHS = 20;

const PLACEHOLDER = /\{(entity|namespace)\}/g;

/** A path of a grant. Braces are reserved, so that a typo cannot pass as a name. */
export const grantedPath = z
  .string()
  .refine(
    path => !/[{}]/.test(path.replace(PLACEHOLDER, '')),
    'supports only the placeholders {entity} and {namespace}',
  )
  .transform(path => path.replace(/^\.?\/|\/$/g, ''))
  .refine(
    path => path.split('/').every(segment => !/^\.{0,2}$/.test(segment)),
    'must be a file or folder in the repository, such as `apps/{entity}`. To allow all files, use `**`',
  );

/** The files that an entity's pipelines may change in one repository. */
export class WritablePaths {
  /** With the placeholders filled in. Empty if the repository is read-only. */
  readonly patterns: string[];
  #matchers?: Minimatch[];

  constructor(
    granted: string[],
    { name, namespace }: { name: string; namespace: string },
  ) {
    const fill = (path: string) =>
      path.replace(PLACEHOLDER, (_, key) =>
        escape(key === 'entity' ? name : namespace),
      );
    this.patterns = [...new Set(granted.map(fill))];
  }

  /**
   * Lists the files that no pattern covers.
   *
   * @param paths - Optional. Defaults to any file.
   */
  listDenied(paths: readonly string[] | undefined): string[] {
    if (!paths) {
      return this.patterns.includes(ALL_FILES) ? [] : [ALL_FILES];
    }
    return paths.filter(path => !this.covers(path));
  }

  /** A folder covers its contents. Unlike ownership, this is case-sensitive. */
  covers(path: string): boolean {
    this.#matchers ??= this.patterns
      .flatMap(pattern => [pattern, `${pattern}/**`])
      .map(
        pattern =>
          new Minimatch(pattern, {
            dot: true,
            nobrace: true,
            nocomment: true,
            nonegate: true,
          }),
      );
    return this.#matchers.some(matcher => matcher.match(path));
  }
}

/**
 * Describes a repository entry that allows changing the files. Entries add up, so
 * the lines for several stages do not conflict. `{entity}` keeps a grant that
 * selects many entities from giving them each other's files.
 *
 * @param files - empty if the steps do not say which files they change
 */
export function describeEntryToAdd(
  url: string,
  files: readonly string[],
  { name }: { name: string },
): string {
  const paths = (files.length > 0 ? files : [ALL_FILES])
    .slice(0, MAX_LISTED_PATHS)
    .map(path =>
      path
        .split('/')
        .map(it => (it === name ? '{entity}' : it))
        .join('/'),
    );
  const narrower = paths.includes(ALL_FILES)
    ? ', or with only the folders that it writes,'
    : '';
  return `\`${formatInline({ url, paths })}\`${narrower}`;
}
