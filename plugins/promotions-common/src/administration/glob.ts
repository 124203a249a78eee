/**
 * Tests whether the whole text matches a glob pattern. `*` matches any
 * characters and `?` matches one; there are no other wildcards. Runs in
 * O(pattern length × text length) for any pattern.
 *
 * @public
 */
export function matchesGlob(pattern: string, text: string): boolean {
  let at = 0;
  let position = 0;
  /** Index of the last `*`, and the end of the text that it has consumed. */
  let star = -1;
  let reach = 0;
  while (position < text.length) {
    if (pattern[at] === '*') {
      star = at;
      reach = position;
      at += 1;
    } else if (pattern[at] === '?' || pattern[at] === text[position]) {
      at += 1;
      position += 1;
    } else if (star >= 0) {
      reach += 1;
      position = reach;
      at = star + 1;
    } else {
      return false;
    }
  }
  while (pattern[at] === '*') {
    at += 1;
  }
  return at === pattern.length;
}
