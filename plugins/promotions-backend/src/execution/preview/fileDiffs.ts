import { FileDiff } from '@promotions/backstage-plugin-promotions-common';
import { limitDiffs } from '../changes/limitDiffs';
import { PreviewState } from './previewHost';

/**
 * Appends the steps' file changes, masked and truncated. Each step is queried
 * once.
 */
export async function addDiffs(
  files: FileDiff[],
  { diffSources }: Pick<PreviewState, 'diffSources'>,
  signal: AbortSignal,
): Promise<void> {
  for (const [id, { runner, context }] of diffSources) {
    diffSources.delete(id);
    const changed = await runner.changedFiles!({ ...context, signal });
    for (const file of limitDiffs(context.withoutSecrets(changed), files)) {
      files.push(file);
    }
  }
}
