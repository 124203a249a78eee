import { Board } from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  isUnlisted,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  isSubscribed,
  originNotesOf,
} from '../../database/pipelines/originNotes';
import { Store } from '../../database/Store';
import { EngineSnapshot } from '../administration/rules';

export type DiscoveryNotes = Pick<Board, 'originNotes' | 'excludedVersions'>;

/** Explains what the active document's subscriptions fail on or leave out. */
export async function readDiscoveryNotes(
  store: Store,
  { pipelineId, pipeline, freight }: EngineSnapshot,
): Promise<DiscoveryNotes> {
  if (pipeline.origins.every(origin => origin.subscriptions.length === 0)) {
    return {};
  }
  const states = await store.readSubscriptionNotes(pipelineId);
  const originNotes = originNotesOf(pipeline, states);
  const excludedVersions = states
    .filter(state => isSubscribed(pipeline, state))
    .flatMap(({ origin, excluded = [] }) => {
      // A baseline exists as a version even if the subscription excludes it, so
      // do not report it as excluded.
      const adopted = freight
        .filter(it => it.origin === origin && isUnlisted(it))
        .map(it => displayVersion(it));
      return excluded.map(({ reason, versions: all, count }) => {
        const versions = all.filter(it => !adopted.includes(it));
        const omitted = all.length - versions.length;
        return { origin, reason, versions, count: count - omitted };
      });
    })
    .filter(({ count }) => count > 0);
  return {
    ...(originNotes.length > 0 && { originNotes }),
    ...(excludedVersions.length > 0 && { excludedVersions }),
  };
}
