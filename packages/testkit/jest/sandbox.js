// @ts-check
// Set-up for Backstage's standard Jest configuration, in each test's sandbox.
require('./workerThreads');

if (typeof window !== 'undefined') {
  /** @type {any} */
  const jsdomWindow = window;
  require('./computedStyle').speedUpComputedStyle(jsdomWindow);
  require('./labels').speedUpLabels(jsdomWindow);
}
