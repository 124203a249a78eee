// @ts-check
const { createRequire } = require('node:module');

const requireFromMaterialUi = createRequire(
  require.resolve('@material-ui/core'),
);

/**
 * Keeps the static style sheets of the mounted components for later tests.
 * Material UI 4 would remove them, and generate and parse them again.
 */
function retainStyleSheets() {
  /** @type {Map<unknown, Map<object, { refs: number }>>} */
  const managers = requireFromMaterialUi('@material-ui/styles').sheetsManager;
  for (const byTheme of managers.values()) {
    // Only for one theme, because a nested theme is a new object in each test.
    for (const manager of [...byTheme.values()].slice(0, 1)) {
      manager.refs = Infinity;
    }
  }
}

/**
 * Material UI 4 attaches an element's own style sheet while it renders, and
 * never removes it if React discards that render. Each one slows down every
 * later query, and retains the props of its element.
 */
function removeLeakedStyleSheets() {
  /** @type {typeof import('jss')} */
  const { default: jss, sheets } = requireFromMaterialUi('jss');
  sheets.registry
    .filter(sheet => sheet.options.link)
    .forEach(sheet => jss.removeStyleSheet(sheet));
}

module.exports = { removeLeakedStyleSheets, retainStyleSheets };
