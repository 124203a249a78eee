import { MAX_TRACKED_ARTIFACTS } from '@promotions/backstage-plugin-promotions-common/internal';
import { Store } from '../../database/Store';
import { toJson } from '../../database/sql/rows';
import { lastListing, track } from '../tracking';

/**
 * Fills the tracked artifacts of the subscriptions that have none. The freight that
 * an origin has discovered lists its artifacts in the order of the subscriptions.
 */
export async function trackArtifacts(store: Store): Promise<void> {
  const { database } = store;
  const ids: string[] = await database.single(async tx =>
    tx('subscriptions').whereNull('tracked').distinct().pluck('pipeline_id'),
  );
  for (const id of ids) {
    const states = await store.readSubscriptions(id);
    for (const state of states.filter(it => !it.tracked)) {
      const { origin, index } = state;
      const limit = MAX_TRACKED_ARTIFACTS;
      const { items } = await store.listFreight(id, { origin, limit });
      const discovered = items
        .filter(it => it.createdBy === `origin:${origin}`)
        .reverse()
        .flatMap(it => it.artifacts[index] ?? []);
      const artifacts = [...discovered, ...lastListing(state)];
      // A replica that has finished the upgrade may have polled since.
      await database.single(async tx =>
        tx('subscriptions')
          .where({ pipeline_id: id, origin, position: index, tracked: null })
          .update({ tracked: toJson(track([], { artifacts })) }),
      );
    }
  }
}
