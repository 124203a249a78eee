import { FileDiff } from '@promotions/backstage-plugin-promotions-common';
import { Seen } from './previewHost';

/** Maximum characters of one diff, and of all diffs together. */
const LONGEST = 100_000;
const MOST = 1_000_000;

/**
 * Appends the steps' file changes, masked and truncated. Each step is queried
 * once.
 */
export async function addDiffs(
  files: FileDiff[],
  { asked }: Pick<Seen, 'asked'>,
  signal: AbortSignal,
): Promise<void> {
  let left = files.reduce((sum, { diff }) => sum - diff.length, MOST);
  for (const [id, { runner, context }] of asked) {
    asked.delete(id);
    const changed = await runner.changedFiles!({ ...context, signal });
    // Mask before truncating: a partial secret may not be recognized.
    for (const file of context.withoutSecrets(changed)) {
      const diff = wholeLines(file.diff, Math.min(LONGEST, left));
      left -= diff.length;
      files.push({
        ...file,
        diff,
        ...(diff.length < file.diff.length && { truncated: true }),
      });
    }
  }
}

function wholeLines(text: string, most: number): string {
  return text.length <= most
    ? text
    : text.slice(0, text.lastIndexOf('\n', most) + 1).slice(0, most);
}
