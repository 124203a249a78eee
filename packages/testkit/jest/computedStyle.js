// @ts-check
const fs = require('node:fs');

/**
 * The properties that Testing Library reads for every element and ancestor
 * that it checks, with the defaults that jsdom gives them.
 *
 * @type {Record<string, { initial: string, inherited?: boolean }>}
 */
const PROPERTIES = {
  display: { initial: 'inline' },
  opacity: { initial: '' },
  'pointer-events': { initial: 'auto', inherited: true },
  visibility: { initial: 'visible', inherited: true },
};

/**
 * Speeds up `getComputedStyle` for the properties that decide whether an
 * element is visible and clickable. jsdom matches every rule and resolves
 * every property on each call. This applies the same cascade (the last
 * matching rule wins) to one property, and leaves the others to jsdom.
 *
 * @param {import('jsdom').DOMWindow} window
 */
function speedUpComputedStyle(window) {
  const { document, getComputedStyle } = window;
  const defaults = new window.CSSStyleSheet();
  defaults.replaceSync(
    fs.readFileSync(
      require.resolve('jsdom/lib/jsdom/browser/default-stylesheet.css'),
      'utf8',
    ),
  );

  /** @type {Map<string, (element: Element) => string>} */
  const resolvers = new Map();
  const changes = new window.MutationObserver(() => resolvers.clear());
  changes.observe(document, {
    attributes: true,
    characterData: true,
    childList: true,
    subtree: true,
  });

  /** @type {(element: Element, property: string) => string} */
  const resolve = (element, property) => {
    if (changes.takeRecords().length > 0) {
      resolvers.clear();
    }
    const resolver =
      resolvers.get(property) ??
      createResolver([defaults, ...document.styleSheets], property);
    resolvers.set(property, resolver);
    return resolver(element);
  };

  window.getComputedStyle = (element, pseudoElement) => {
    if (pseudoElement || !element.isConnected) {
      return getComputedStyle(element, pseudoElement);
    }
    /** @type {CSSStyleDeclaration | undefined} */
    let complete;
    const fromJsdom = () => (complete ??= getComputedStyle(element));
    return new Proxy(/** @type {CSSStyleDeclaration} */ ({}), {
      get(_, key) {
        if (key === 'getPropertyValue') {
          return (/** @type {string} */ name) =>
            Object.hasOwn(PROPERTIES, name)
              ? resolve(element, name)
              : fromJsdom().getPropertyValue(name);
        }
        const name = key === 'pointerEvents' ? 'pointer-events' : String(key);
        if (Object.hasOwn(PROPERTIES, name)) {
          return resolve(element, name);
        }
        const value = Reflect.get(fromJsdom(), key);
        return typeof value === 'function' ? value.bind(fromJsdom()) : value;
      },
    });
  };
}

/**
 * Computes one property of elements. Valid until the document changes.
 *
 * @param {CSSStyleSheet[]} sheets
 * @param {string} property
 */
function createResolver(sheets, property) {
  const { initial, inherited } = PROPERTIES[property];
  const rules = sheets
    .flatMap(sheet => screenRules(sheet.cssRules))
    .filter(rule => rule.selectorText && rule.style.getPropertyValue(property))
    .reverse()
    .map(rule => ({ rule, subjects: subjectsOf(rule.selectorText) }));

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

/**
 * Class and tag names of which an element needs at least one to match the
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

module.exports = { speedUpComputedStyle };
