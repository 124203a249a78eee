import { findMistakes } from '@promotions/backstage-plugin-promotions-common/engine';
import { PipelineAccess, readSnapshot } from '../changePipeline';
import {
  findOrigin,
  FreightDraft,
  nameArtifacts,
} from '../commands/freight/createFreight';

/** Number of an origin's newest freight among which one without a withdrawal is sought. */
const MAX_COMPARED = 10;

/** Returns the warnings about freight that is not created yet. */
export async function checkFreight(
  access: PipelineAccess,
  pipelineId: string,
  draft: FreightDraft,
): Promise<string[]> {
  const snapshot = await readSnapshot(access, pipelineId, { partial: true });
  const origin = findOrigin(snapshot, draft.origin);
  const query = { origin, limit: MAX_COMPARED };
  const { items } = await access.store.listFreight(pipelineId, query);
  const newest = items.find(it => !it.withdrawn);
  return [
    ...(draft.notes ?? []),
    ...(newest ? findMistakes(nameArtifacts(draft.artifacts), newest) : []),
  ];
}
