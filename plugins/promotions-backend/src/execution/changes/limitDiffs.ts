import { FileDiff } from '@promotions/backstage-plugin-promotions-common';

/** Maximum characters of one diff, and of all diffs of a promotion or preview. */
const MAX_DIFF_LENGTH = 100_000;
const MAX_TOTAL_LENGTH = 1_000_000;

/**
 * Truncates diffs to the size limits. Mask them first: a partial secret may not
 * be recognized.
 *
 * @param earlier - files that already count towards the total
 */
export function limitDiffs(files: FileDiff[], earlier: FileDiff[]): FileDiff[] {
  let remaining = earlier.reduce(
    (sum, { diff }) => sum - diff.length,
    MAX_TOTAL_LENGTH,
  );
  return files.map(file => {
    const diff = truncateAtLine(
      file.diff,
      Math.min(MAX_DIFF_LENGTH, remaining),
    );
    remaining -= diff.length;
    return {
      ...file,
      diff,
      ...(diff.length < file.diff.length && { truncated: true }),
    };
  });
}

function truncateAtLine(text: string, maxLength: number): string {
  return text.length <= maxLength
    ? text
    : text.slice(0, text.lastIndexOf('\n', maxLength) + 1).slice(0, maxLength);
}
