import { FileDiff } from '@promotions/backstage-plugin-promotions-common';
import { PreviewState } from './previewHost';

/** Maximum characters of one diff, and of all diffs together. */
const MAX_DIFF_LENGTH = 100_000;
const MAX_TOTAL_LENGTH = 1_000_000;

/**
 * Appends the steps' file changes, masked and truncated. Each step is queried
 * once.
 */
export async function addDiffs(
  files: FileDiff[],
  { diffSources }: Pick<PreviewState, 'diffSources'>,
  signal: AbortSignal,
): Promise<void> {
  let remaining = files.reduce(
    (sum, { diff }) => sum - diff.length,
    MAX_TOTAL_LENGTH,
  );
  for (const [id, { runner, context }] of diffSources) {
    diffSources.delete(id);
    const changed = await runner.changedFiles!({ ...context, signal });
    // Mask before truncating: a partial secret may not be recognized.
    for (const file of context.withoutSecrets(changed)) {
      const diff = truncateAtLine(
        file.diff,
        Math.min(MAX_DIFF_LENGTH, remaining),
      );
      remaining -= diff.length;
      files.push({
        ...file,
        diff,
        ...(diff.length < file.diff.length && { truncated: true }),
      });
    }
  }
}

function truncateAtLine(text: string, maxLength: number): string {
  return text.length <= maxLength
    ? text
    : text.slice(0, text.lastIndexOf('\n', maxLength) + 1).slice(0, maxLength);
}
