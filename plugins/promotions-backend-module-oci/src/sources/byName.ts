import { Selection } from './config';
import {
  skipReasonOf,
  Progress,
  Selected,
  BuildIndex,
  TaggedBuild,
} from './BuildIndex';

/**
 * Skipped tags are checked on every poll, because they may gain their platforms
 * later.
 */
const MAX_SKIPPED_TAGS = 50;

/**
 * Selects from the highest tag down to the previous highest. Lower tags are
 * ignored: a later fix for an old release line would otherwise become the
 * newest freight.
 */
export async function selectByName(
  buildIndex: BuildIndex,
  tags: string[],
  selection: Selection,
  { newest }: Progress,
): Promise<Selected> {
  const reached = newest ? tags.indexOf(newest.tag) : -1;
  const limit = reached < 0 ? 1 : selection.limit;
  const builds: TaggedBuild[] = [];
  const skipReasons: string[] = [];
  for (const tag of reached < 0 ? tags : tags.slice(0, reached + 1)) {
    if (builds.length === limit || skipReasons.length === MAX_SKIPPED_TAGS) {
      break;
    }
    const build = await buildIndex.build(tag, newest);
    const skipReason = skipReasonOf(tag, build, selection);
    if (skipReason) {
      skipReasons.push(skipReason);
    } else if (build) {
      builds.unshift({ ...build, tag });
    }
  }
  return {
    builds,
    message: skipReasons[0],
    isCut: builds.length === limit && reached > limit + skipReasons.length,
  };
}
