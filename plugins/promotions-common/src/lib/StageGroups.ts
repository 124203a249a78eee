/** Items by freight ID. */
export type ByFreight<T> = ReadonlyMap<string, T[]>;

/**
 * Groups items by stage and freight. A stage's items are grouped on first
 * access, and an empty stage costs one lookup.
 */
export class StageGroups<T extends { stage: string }> {
  readonly #stages: ReadonlyMap<string, readonly T[]>;
  readonly #freightOf: (item: T) => string | readonly string[];
  readonly #ordered = new Map<string, ByFreight<T>>();

  constructor(
    items: readonly T[],
    freightOf: (item: T) => string | readonly string[],
  ) {
    this.#stages = groups(items, ({ stage }) => stage);
    this.#freightOf = freightOf;
  }

  get(stage: string): ByFreight<T> | undefined {
    const ordered = this.#ordered.get(stage);
    const items = ordered ? undefined : this.#stages.get(stage);
    if (!items) {
      return ordered;
    }
    const fresh = groups(items, this.#freightOf);
    this.#ordered.set(stage, fresh);
    return fresh;
  }
}

/** Groups items by key, preserving order. An item can have several keys. */
export function groups<T>(
  items: readonly T[],
  keysOf: (item: T) => string | readonly string[],
): Map<string, T[]> {
  const found = new Map<string, T[]>();
  const add = (key: string, item: T) => {
    const group = found.get(key);
    if (group) {
      group.push(item);
    } else {
      found.set(key, [item]);
    }
  };
  for (const item of items) {
    const keys = keysOf(item);
    if (typeof keys === 'string') {
      add(keys, item);
    } else {
      keys.forEach(key => add(key, item));
    }
  }
  return found;
}
