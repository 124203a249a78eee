import { escape, Minimatch } from 'minimatch';
import { z } from 'zod';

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
    'must be a file or folder in the repository, such as `apps/{entity}`. To allow all files, omit `paths`',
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
