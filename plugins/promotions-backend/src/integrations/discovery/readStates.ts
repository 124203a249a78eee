import { Origin } from '@promotions/backstage-plugin-promotions-common';
import { fingerprint } from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { Store, SubscriptionState } from '../../database/Store';
import { TrackingState } from './pollSubscription';

type Definition = SubscriptionState['definition'];

/** Returns one state for each subscription of the origin. */
export async function readStates(
  store: Store,
  pipelineId: string,
  { name: origin, subscriptions }: Origin,
): Promise<TrackingState[]> {
  const definitions = subscriptions.map(({ uses, config }) => ({
    uses,
    configHash: fingerprint(config ?? null),
  }));
  const stored = await store.readSubscriptions(pipelineId);
  return assignStates(
    definitions,
    stored.filter(state => state.origin === origin),
  ).map((state, index) => ({
    ...(state ?? { pipelineId, origin, artifacts: [] }),
    tracked: state?.tracked ?? [],
    index,
    definition: definitions[index],
  }));
}

/**
 * Finds the stored state of each subscription, even if the document has moved
 * it. An edited subscription keeps the state at its position.
 */
function assignStates(definitions: Definition[], stored: SubscriptionState[]) {
  const unassigned = new Set(stored);
  const take = (matches: (state: SubscriptionState) => boolean) => {
    const state = [...unassigned].find(matches);
    return state && unassigned.delete(state) ? state : undefined;
  };
  const isUnchanged = (state: SubscriptionState, index: number) =>
    isDeepStrictEqual(state.definition, definitions[index]);
  const isEdited = ({ definition, index }: SubscriptionState) =>
    !definition || definition.uses === definitions[index]?.uses;
  return definitions
    .map((_, n) => take(it => it.index === n && isUnchanged(it, n)))
    .map((state, n) => state ?? take(it => isUnchanged(it, n)))
    .map((state, n) => state ?? take(it => it.index === n && isEdited(it)));
}
