import { FileDiff } from '@promotions/backstage-plugin-promotions-common';
import { Seen } from './previewHost';

/** Characters of one diff, and of all, that people may read. */
const LONGEST = 100_000;
const MOST = 1_000_000;

/**
 * Adds how the steps have changed files, without secrets and within limits.
 * None of them is asked twice.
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
    // Secrets first: what is cut off may not be known for one any more.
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
