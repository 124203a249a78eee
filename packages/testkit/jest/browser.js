// @ts-check
const { speedUpComputedStyle } = require('./computedStyle');
const { speedUpLabels } = require('./labels');
const { removeLeakedStyleSheets } = require('./styleSheets');

/** Without a nonce, Material UI searches the page for one for each style sheet. */
const PAGE = '<!DOCTYPE html><meta property="csp-nonce" content="test">';

/** Node.js has these too, but jsdom's elements accept only jsdom's. */
const REPLACED = [
  'Event',
  'CustomEvent',
  'EventTarget',
  'MessageEvent',
  'DOMException',
  'navigator',
  'Navigator',
  'localStorage',
  'sessionStorage',
  'Storage',
];

/** jsdom lacks these or has versions that `fetch` rejects. */
const FROM_NODE = [
  'fetch',
  'Headers',
  'Request',
  'Response',
  'FormData',
  'Blob',
  'AbortController',
  'AbortSignal',
  'URL',
  'URLSearchParams',
  'TextDecoder',
  'TextEncoder',
  'ReadableStream',
  'structuredClone',
];

/**
 * Makes the properties of a jsdom window global.
 *
 * @returns {() => void} resets the page for the next test file
 */
function installBrowserGlobals() {
  const { JSDOM } = require('jsdom');
  const { window } = new JSDOM(PAGE, {
    url: 'http://localhost/',
    pretendToBeVisual: true,
  });
  speedUpComputedStyle(window);
  speedUpLabels(window);
  // Components read NODE_ENV on every render, and the native object is slow.
  process.env = { ...process.env };
  for (const name of FROM_NODE) {
    window[name] = Reflect.get(globalThis, name);
  }
  for (const name of Object.keys(window.EventTarget.prototype)) {
    Reflect.set(globalThis, name, window[name].bind(window));
  }
  for (const name of Object.getOwnPropertyNames(window)) {
    if (REPLACED.includes(name) || !(name in globalThis || name[0] === '_')) {
      Object.defineProperty(globalThis, name, {
        configurable: true,
        get: () => window[name],
        set: value => Reflect.set(window, name, value),
      });
    }
  }
  // SWR passes an event as the delay. Browsers use 0, but Node.js also warns.
  globalThis.setTimeout = new Proxy(setTimeout, {
    apply: (original, _, [callback, delay, ...args]) =>
      original(callback, Number(delay) || 0, ...args),
  });
  return () => {
    // Testing Library's `screen` is bound to this element, so it has to stay.
    const { body } = window.document;
    body.replaceChildren();
    body.getAttributeNames().forEach(name => body.removeAttribute(name));
    removeLeakedStyleSheets();
    window.localStorage.clear();
    window.sessionStorage.clear();
    window.history.replaceState(null, '', '/');
  };
}

module.exports = { installBrowserGlobals };
