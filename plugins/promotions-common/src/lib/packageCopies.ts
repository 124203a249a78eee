/*
 * A backend can load several copies of a package: each dynamic plugin embeds
 * its own. The keys below are a contract between versions, so never rename one.
 */

const keyOf = (name: string) => Symbol.for(`@promotions/${name}`);

/** Returns the one value that all copies of a package share under a name. */
export function shareAcrossCopies<T>(name: string, create: () => T): T {
  const shared = globalThis as unknown as Record<symbol, T | undefined>;
  return (shared[keyOf(name)] ??= create());
}

/**
 * Makes `instanceof` accept the errors of the same class in any copy of its
 * package. A subclass keeps the ordinary check, unless it is registered too.
 *
 * @param name - the name of the class, which a bundler may change
 */
export function recognizeAcrossCopies(
  type: { prototype: Error },
  name: string,
): void {
  const marker = keyOf(name);
  Object.defineProperty(type.prototype, marker, { value: true });
  Object.defineProperty(type, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      if (this !== type || typeof value !== 'object' || value === null) {
        return Function.prototype[Symbol.hasInstance].call(this, value);
      }
      return marker in value;
    },
  });
}
