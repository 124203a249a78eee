// @ts-check
const fs = require('node:fs');
const path = require('node:path');

/**
 * The defaults that jsdom implements, apart from colors.
 *
 * @type {Record<string, { initial: string, inherited?: boolean } | undefined>}
 */
const DEFAULTS = {
  display: { initial: 'inline' },
  'pointer-events': { initial: 'auto', inherited: true },
  visibility: { initial: 'visible', inherited: true },
};

/**
 * An element needs at least one of these class and tag names to match the
 * selector list. Includes `*` if any element might match.
 */
const subjectsOf = memoize((/** @type {string} */ selectors) => {
  const simplified = selectors.replace(/\([^()]*\)|\[[^\]]*\]/g, '');
  return new Set(
    (/[(\\]/.test(simplified) ? '*' : simplified).split(',').map(selector => {
      const subject = selector.trim().replace(/^.*[\s>+~]/s, '');
      return (/\.[\w-]+/.exec(subject) ?? /^[\w-]+/.exec(subject))?.[0] ?? '*';
    }),
  );
});

/**
 * Speeds up `getComputedStyle`, which Testing Library calls for each element
 * that it checks and for all its ancestors. jsdom matches every rule and
 * resolves every property on each call. This applies the same cascade (the
 * last matching rule wins), but only to the property that the caller reads.
 * It expects style sheets in `<head>`, where all our libraries put them.
 *
 * @param {import('jsdom').DOMWindow} window
 */
function speedUpComputedStyle(window) {
  const { document, getComputedStyle } = window;
  const defaults = new window.CSSStyleSheet();
  defaults.replaceSync(
    fs.readFileSync(
      // Backstage's Jest configuration resolves every style sheet to a mock.
      path.join(
        require.resolve('jsdom'),
        '../jsdom/browser/default-stylesheet.css',
      ),
      'utf8',
    ),
  );

  const rulesFor = memoizeUntilChange(window, document.head, property =>
    rulesWith([defaults, ...document.styleSheets], property),
  );
  const resolverFor = memoizeUntilChange(window, document, property =>
    createResolver(rulesFor(property), property),
  );

  const blank = document.createElement('div').style;
  window.getComputedStyle = (element, pseudoElement) => {
    const fromJsdom = () => getComputedStyle(element, pseudoElement);
    if (pseudoElement || !element.isConnected) {
      return fromJsdom();
    }
    /** @param {string} property */
    const getPropertyValue = property =>
      property.endsWith('color')
        ? fromJsdom().getPropertyValue(property)
        : resolverFor(property)(element);
    return new Proxy(blank, {
      get(_, key) {
        if (key === 'getPropertyValue') {
          return getPropertyValue;
        }
        if (key !== 'cssText' && Reflect.get(blank, key) === '') {
          const name = String(key).replace(/[A-Z]/g, '-$&').toLowerCase();
          return getPropertyValue(name);
        }
        const style = fromJsdom();
        const value = Reflect.get(style, key);
        return typeof value === 'function' ? value.bind(style) : value;
      },
    });
  };
}

/**
 * The rules that set a property, from last to first.
 *
 * @param {CSSStyleSheet[]} sheets
 * @param {string} property
 */
function rulesWith(sheets, property) {
  return sheets.flatMap(sheet => indexSheet(sheet)(property)).reverse();
}

/** @typedef {Array<{ rule: CSSStyleRule, subjects: Set<string> }>} Rules */

/** @type {WeakMap<CSSStyleSheet, { length: number, find: (property: string) => Rules }>} */
const sheetIndices = new WeakMap();

/**
 * Finds the rules of a sheet by property. Each new sheet would otherwise cause
 * a scan of all others.
 *
 * @param {CSSStyleSheet} sheet
 */
function indexSheet(sheet) {
  const { length } = sheet.cssRules;
  const cached = sheetIndices.get(sheet);
  if (cached?.length === length) {
    return cached.find;
  }
  const rules = screenRules(sheet.cssRules).filter(rule => rule.selectorText);
  const find = memoize((/** @type {string} */ property) =>
    rules
      .filter(rule => rule.style.getPropertyValue(property))
      .map(rule => ({ rule, subjects: subjectsOf(rule.selectorText) })),
  );
  sheetIndices.set(sheet, { length, find });
  return find;
}

/**
 * Computes one property of elements. Valid until the document changes.
 *
 * @param {ReturnType<typeof rulesWith>} rules
 * @param {string} property
 */
function createResolver(rules, property) {
  const { initial, inherited } = DEFAULTS[property] ?? { initial: '' };

  /** @param {Element} element */
  const cascade = element => {
    const classes = element.getAttribute('class')?.split(/\s+/) ?? [];
    const names = ['*', element.localName, ...classes.map(name => `.${name}`)];
    return (
      /** @type {HTMLElement} */ (element).style?.getPropertyValue(property) ||
      rules
        .find(
          ({ rule, subjects }) =>
            names.some(name => subjects.has(name)) && matches(element, rule),
        )
        ?.rule.style.getPropertyValue(property)
    );
  };

  /** @type {(element: Element) => string} */
  const resolve = memoize(element => {
    const value = cascade(element) ?? 'unset';
    if (value === 'inherit' || (value === 'unset' && inherited)) {
      return element.parentElement ? resolve(element.parentElement) : initial;
    }
    return value === 'unset' || value === 'initial' ? initial : value;
  });
  return resolve;
}

/**
 * Like jsdom, ignores every media query but `screen`.
 *
 * @param {CSSRuleList} rules
 * @returns {CSSStyleRule[]}
 */
function screenRules(rules) {
  return Array.from(rules).flatMap(rule => {
    const { media, cssRules } = /** @type {CSSMediaRule} */ (rule);
    if (!media) {
      return /** @type {CSSStyleRule} */ (rule);
    }
    return Array.from(media).includes('screen') ? screenRules(cssRules) : [];
  });
}

/** @type {(element: Element, rule: CSSStyleRule) => boolean} */
function matches(element, { selectorText }) {
  try {
    return element.matches(selectorText);
  } catch {
    // Browsers also ignore a rule whose selector they do not support.
    return false;
  }
}

/** @type {<K, V>(compute: (key: K) => V) => (key: K) => V} */
function memoize(compute) {
  const cache = new Map();
  return key => cache.get(key) ?? cache.set(key, compute(key)).get(key);
}

/**
 * Caches results until something in `root` changes.
 *
 * @template V
 * @param {import('jsdom').DOMWindow} window
 * @param {Node} root
 * @param {(key: string) => V} compute
 * @returns {(key: string) => V}
 */
function memoizeUntilChange(window, root, compute) {
  let cached = memoize(compute);
  const clear = () => (cached = memoize(compute));
  const changes = new window.MutationObserver(clear);
  changes.observe(root, {
    attributes: true,
    characterData: true,
    childList: true,
    subtree: true,
  });
  return key => {
    if (changes.takeRecords().length > 0) {
      clear();
    }
    return cached(key);
  };
}

module.exports = { speedUpComputedStyle };
