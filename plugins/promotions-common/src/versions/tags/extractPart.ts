import { RE2JS } from 're2js';
import { memoize } from '../../lib/memoize';

const CACHE_SIZE = 200;

/** A reference to a group in `extract`. */
export const GROUP_REFERENCE = /\$(\d+|[A-Za-z_]\w*)/g;

/**
 * Tag patterns use re2js, because `extract` needs the text of a group. The RE2 library
 * in `lib/patterns.ts` can only test whether a pattern matches.
 */
export const compileTagPattern = memoize(CACHE_SIZE, regex =>
  RE2JS.compile(regex),
);

/** Returns the part that orders a tag, or undefined if it does not match. */
export function extractPart(
  tag: string,
  regex: string,
  extract: string | undefined,
): string | undefined {
  const compiled = compileTagPattern(regex);
  if (extract === undefined) {
    return compiled.matches(tag) ? tag : undefined;
  }
  const matcher = compiled.matcher(tag);
  return matcher.matches()
    ? extract.replace(
        GROUP_REFERENCE,
        (_, name) =>
          matcher.group(/^\d/.test(name) ? Number(name) : name) ?? '',
      )
    : undefined;
}
