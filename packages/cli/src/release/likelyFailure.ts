import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { findLikelyFailure } from '@promotions/backstage-plugin-promotions-common/internal';
import { Session } from '../commands/session';

/** A request that waits, such as for an approval, would otherwise show its failure only afterwards. */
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
