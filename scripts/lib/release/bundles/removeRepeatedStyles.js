// Runs in the browser, as part of the frontend bundle's entry file.
//
// Backstage does not share `@backstage/ui` with dynamic plugins, so the bundle's copy
// adds stylesheets that the app already has. A repeated stylesheet overrides those
// that followed the first one: the second Link, for example, breaks the layout of the
// owner in the app's entity header. Keeping only the first preserves the order.
/* eslint-env browser */
new MutationObserver(mutations => {
  const added = mutations
    .flatMap(({ addedNodes }) => [...addedNodes])
    .filter(node => node.nodeName === 'STYLE')
    .filter(style => style.textContent.includes('@layer components'));
  for (const style of added) {
    const first = [...document.head.querySelectorAll('style')].find(
      other => other.textContent === style.textContent,
    );
    if (first !== style) {
      style.remove();
    }
  }
}).observe(document.head, { childList: true });
