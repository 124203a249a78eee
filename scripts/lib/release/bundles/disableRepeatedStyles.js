// Runs in the browser, as part of the frontend bundle's entry file.
//
// Backstage does not share the components of Material UI with
// dynamic plugins, so the bundle's copies add stylesheets that the app already has. A
// repeated stylesheet overrides the app's own rules that followed the first one. For
// example, the logo in the sidebar loses its margin.
//
// The repetition is disabled instead of removed, because Material UI removes the
// first one when the app no longer shows that component.
/* eslint-env browser */
new MutationObserver(() => {
  const seen = new Set();
  for (const style of document.head.querySelectorAll('style')) {
    const { textContent: css, dataset } = style;
    if (dataset.meta?.startsWith('Mui')) {
      // A sheet with dynamic rules has no text to compare.
      style.disabled = css.trim() !== '' && seen.has(css);
      seen.add(css);
    }
  }
}).observe(document.head, { childList: true });
