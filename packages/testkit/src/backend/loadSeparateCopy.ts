const PLUGIN_SOURCE = /[\\/]plugins[\\/]promotions-[^\\/]+[\\/]src[\\/]/;

/**
 * Evaluates the packages that `load` requires again, as happens for a dynamic
 * plugin, which embeds its own copies.
 */
export function loadSeparateCopy<T>(load: () => T): T {
  // Only Jest's own sandbox has it, and ignores changes to `require.cache`.
  if (typeof jest.isolateModules === 'function') {
    let copy: T | undefined;
    jest.isolateModules(() => {
      copy = load();
    });
    return copy!;
  }
  const evict = () =>
    Object.entries(require.cache).filter(
      ([file]) => PLUGIN_SOURCE.test(file) && delete require.cache[file],
    );
  const originals = evict();
  try {
    return load();
  } finally {
    evict();
    Object.assign(require.cache, Object.fromEntries(originals));
  }
}
