// @ts-check
// Set-up for Backstage's standard Jest configuration, in each test's sandbox.
require('./workerThreads');

if (typeof window === 'undefined') {
  acceptErrorsOfOtherRealms();
} else {
  /** @type {any} */
  const jsdomWindow = window;
  require('./computedStyle').speedUpComputedStyle(jsdomWindow);
  require('./labels').speedUpLabels(jsdomWindow);
}

/**
 * Node.js and native modules create their errors outside the sandbox, so they
 * fail `instanceof Error`. Backstage's jsdom environment corrects this too.
 */
function acceptErrorsOfOtherRealms() {
  const isInstance = Function.prototype[Symbol.hasInstance];
  Object.defineProperty(Error, Symbol.hasInstance, {
    // Subclasses inherit this method.
    value(/** @type {unknown} */ value) {
      return this === Error ? isError(value) : isInstance.call(this, value);
    },
  });
}

/** @type {(value: unknown) => boolean} */
function isError(value) {
  const prototype =
    typeof value === 'object' && value && Object.getPrototypeOf(value);
  return (
    Boolean(prototype) &&
    (prototype.constructor?.name === 'Error' || isError(prototype))
  );
}
