import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { findLikelyFailure } from '@promotions/backstage-plugin-promotions-common/internal';
import { Session } from '../commands/session';

/**
 * Warns if the promotion is likely to fail. Otherwise, a request that waits for an
 * approval, for example, would reveal the problem only after that wait.
 */
export async function warnOfLikelyFailure(
  { client, pipeline, progress }: Session,
  stage: BoardStage,
  freight: string[],
): Promise<void> {
  const cause = await findLikelyFailure(client, pipeline, stage, freight);
  if (cause) {
    progress.note(`Warning: This promotion is likely to fail. ${cause}`);
  }
}
