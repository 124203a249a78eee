/** Replaces list items by key, and appends new ones. */
export function put<T>(
  list: T[],
  items: readonly T[],
  keyOf: (item: T) => string,
): T[] {
  if (items.length === 0) {
    return list;
  }
  const byKey = new Map(list.map(item => [keyOf(item), item]));
  for (const item of items) {
    byKey.set(keyOf(item), item);
  }
  return [...byKey.values()];
}

/** Applies partial updates by id, ignoring undefined fields. */
export function updateEach<T extends { id: string }>(
  items: T[],
  updates: ReadonlyArray<Partial<T> & { id: string }>,
  mayChange: (item: T) => boolean,
): T[] {
  if (updates.length === 0) {
    return items;
  }
  const byId = new Map(items.map(item => [item.id, item]));
  for (const update of updates) {
    const item = byId.get(update.id);
    const definedFields = Object.entries(update).filter(
      ([, value]) => value !== undefined,
    );
    if (item && mayChange(item)) {
      byId.set(item.id, { ...item, ...Object.fromEntries(definedFields) });
    }
  }
  return [...byId.values()];
}
