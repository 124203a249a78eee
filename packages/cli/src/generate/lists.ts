export const unique = <T>(items: T[]) => [...new Set(items)];

/** `undefined` for an empty list, which omits the key. */
export const nonEmpty = <T>(items: T[]) =>
  items.length > 0 ? items : undefined;
