import { useSyncExternalStore } from 'react';
import { personName } from '@promotions/backstage-plugin-promotions-common/engine';

let refsByName: ReadonlyMap<string, string> = new Map();
const listeners = new Set<() => void>();

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Records the entity refs of users in any field of a response. */
export function recordUsers(value: unknown): void {
  if (typeof value === 'object') {
    Object.values(value ?? {}).forEach(recordUsers);
  } else if (
    typeof value === 'string' &&
    value.startsWith('user:') &&
    !refsByName.has(personName(value))
  ) {
    refsByName = new Map(refsByName).set(personName(value), value);
    listeners.forEach(listener => listener());
  }
}

/** Returns the refs of the recorded users, by the name that messages use. */
export function useKnownUsers(): ReadonlyMap<string, string> {
  return useSyncExternalStore(subscribe, () => refsByName);
}
