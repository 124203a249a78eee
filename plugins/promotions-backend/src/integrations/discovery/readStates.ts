import { Origin } from '@promotions/backstage-plugin-promotions-common';
import {
  fingerprint,
  MAX_TRACKED_ARTIFACTS,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { Store, SubscriptionState } from '../../database/Store';
import { lastListing, TrackingState } from './pollSubscription';
import { track } from './tracking';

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
  const states = assignStates(
    definitions,
    stored.filter(state => state.origin === origin),
  ).map((state, index) => ({
    ...(state ?? { pipelineId, origin, artifacts: [], tracked: [] }),
    index,
    definition: definitions[index],
  }));
  // A state without tracked artifacts takes them from the origin's freight, which
  // lists its artifacts in the order of the subscriptions.
  const freight = states.every(({ tracked }) => tracked)
    ? []
    : (
        await store.listFreight(pipelineId, {
          origin,
          limit: MAX_TRACKED_ARTIFACTS,
        })
      ).items
        .filter(({ createdBy }) => createdBy === `origin:${origin}`)
        .reverse();
  return states.map(state => ({
    ...state,
    tracked:
      state.tracked ??
      track([], {
        artifacts: [
          ...freight.flatMap(({ artifacts }) => artifacts[state.index] ?? []),
          ...lastListing(state),
        ],
      }),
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
