let observer: MutationObserver | undefined;

/**
 * Keeps the plugin's copy of `@backstage/ui` from changing the app's own pages.
 *
 * Each copy adds a stylesheet per component, and those of unchanged components are
 * identical. A repeated one would override the stylesheets that followed the first:
 * a second Link, for example, breaks the layout of the owner in the entity header.
 */
export function removeRepeatedStyles(): void {
  if (!observer) {
    removeRepetitions();
    observer = new MutationObserver(removeRepetitions);
    observer.observe(document.head, { childList: true });
  }
}

function removeRepetitions(): void {
  const seen = new Set<string>();
  for (const style of Array.from(document.head.querySelectorAll('style'))) {
    const css = style.textContent ?? '';
    if (seen.has(css)) {
      style.remove();
    } else if (css.includes('@layer components') && css.includes('_bui-')) {
      seen.add(css);
    }
  }
}
