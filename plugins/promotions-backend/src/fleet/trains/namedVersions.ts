import {
  Freight,
  TrainMember,
} from '@promotions/backstage-plugin-promotions-common';
import { freightVersions } from '@promotions/backstage-plugin-promotions-common/internal';

/** Names lists of freight together, so that two builds with one tag can be told apart. */
export function nameVersions<K extends string>(
  known: readonly Freight[],
  lists: Record<K, string[]>,
): Record<K, TrainMember['freight']> {
  const ids = Object.values<string[]>(lists).flat();
  const all = known.filter(it => ids.includes(it.id));
  const names = freightVersions(all);
  const named = all.map(({ id, origin }, index) => ({
    id,
    origin,
    version: names[index],
  }));
  const entries = Object.entries<string[]>(lists).map(([key, list]) => [
    key,
    list.flatMap(id => named.find(it => it.id === id) ?? []),
  ]);
  return Object.fromEntries(entries);
}
