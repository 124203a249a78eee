import { Selection } from './config';
import { flawOf, Progress, Selected, Shelf, Tagged } from './Shelf';

/**
 * Skipped tags are checked on every poll, because they may gain their platforms
 * later.
 */
const MOST_FLAWED = 50;

/**
 * Selects from the highest tag down to the previous highest. Lower tags are
 * ignored: a later fix for an old release line would otherwise become the
 * newest freight.
 */
export async function selectByName(
  shelf: Shelf,
  tags: string[],
  selection: Selection,
  { newest }: Progress,
): Promise<Selected> {
  const reached = newest ? tags.indexOf(newest.tag) : -1;
  const limit = reached < 0 ? 1 : selection.limit;
  const builds: Tagged[] = [];
  const flaws: string[] = [];
  for (const tag of reached < 0 ? tags : tags.slice(0, reached + 1)) {
    if (builds.length === limit || flaws.length === MOST_FLAWED) {
      break;
    }
    const build = await shelf.build(tag, newest);
    const flaw = flawOf(tag, build, selection);
    if (flaw) {
      flaws.push(flaw);
    } else if (build) {
      builds.unshift({ ...build, tag });
    }
  }
  return {
    builds,
    message: flaws[0],
    isCut: builds.length === limit && reached > limit + flaws.length,
  };
}
