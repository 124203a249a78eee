import { useSyncExternalStore } from 'react';

let refsByName: ReadonlyMap<string, string> = new Map();
const listeners = new Set<() => void>();

function keyOf(ref: string): string {
  return ref.replace(':default/', ':');
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Records the entity refs of users and groups in any field of a response. */
export function recordUsers(value: unknown): void {
  if (typeof value === 'object') {
    Object.values(value ?? {}).forEach(recordUsers);
  } else if (
    typeof value === 'string' &&
    /^(user|group):/.test(value) &&
    !refsByName.has(keyOf(value))
  ) {
    refsByName = new Map(refsByName).set(keyOf(value), value);
    listeners.forEach(listener => listener());
  }
}

/** Returns the recorded refs, by their kind and the name that messages use: `user:jane`. */
export function useKnownUsers(): ReadonlyMap<string, string> {
  return useSyncExternalStore(subscribe, () => refsByName);
}
