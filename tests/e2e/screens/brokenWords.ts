import { Locator } from 'playwright-core';

/**
 * Longer text without a space or hyphen is a hash, URL or similar identifier.
 * It may break, because no column can be wide enough for all of them.
 */
const MAX_WORD_LENGTH = 24;

/** Finds visible words whose letters are on more than one line. */
export function brokenWords(root: Locator): Promise<string[]> {
  return root.evaluate((element, maxLength) => {
    const found: string[] = [];
    const range = document.createRange();
    const wraps = (node: Node, start: number, end: number) => {
      range.setStart(node, start);
      range.setEnd(node, end);
      const [first, ...others] = range.getClientRects();
      return others.some(({ top }) => top > first.top + first.height / 2);
    };
    const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const node = texts.currentNode as Text;
      const parent = node.parentElement!;
      if (!wraps(node, 0, node.length) || !parent.checkVisibility()) {
        continue;
      }
      for (const { 0: word, index } of node.data.matchAll(/[^\s\p{Pd}]+/gu)) {
        if (
          word.length <= maxLength &&
          wraps(node, index, index + word.length)
        ) {
          found.push(`"${word}" in ${parent.tagName} ${parent.className}`);
        }
      }
    }
    return found;
  }, MAX_WORD_LENGTH);
}
