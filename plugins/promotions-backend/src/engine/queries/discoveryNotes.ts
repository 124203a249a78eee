import { Board } from '@promotions/backstage-plugin-promotions-common';
import {
  isSubscribed,
  originNotesOf,
} from '../../database/pipelines/originNotes';
import { Store } from '../../database/Store';
import { EngineSnapshot } from '../changePipeline';

export type DiscoveryNotes = Pick<Board, 'originNotes' | 'excludedVersions'>;

/** Explains what the active document's subscriptions fail on or leave out. */
export async function readDiscoveryNotes(
  store: Store,
  { pipelineId, pipeline }: EngineSnapshot,
): Promise<DiscoveryNotes> {
  if (pipeline.origins.every(origin => origin.subscriptions.length === 0)) {
    return {};
  }
  const states = await store.readSubscriptionNotes(pipelineId);
  const originNotes = originNotesOf(pipeline, states);
  const excludedVersions = states
    .filter(state => isSubscribed(pipeline, state))
    .flatMap(({ origin, excluded = [] }) =>
      excluded.map(exclusion => ({ origin, ...exclusion })),
    );
  return {
    ...(originNotes.length > 0 && { originNotes }),
    ...(excludedVersions.length > 0 && { excludedVersions }),
  };
}
