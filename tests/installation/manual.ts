import { readPage } from '../docs/lib/pages';

/**
 * Returns the code blocks of one section of a page.
 *
 * @param heading - without `#`
 */
export function blocksOf(
  page: string,
  heading: string,
  language: string,
): string[] {
  const { text, blocks } = readPage(page);
  const lines = text.split('\n');
  const start = lines.findIndex(line => line.replace(/^#+ /, '') === heading);
  if (start < 0) {
    throw new Error(`${page} has no section '${heading}'.`);
  }
  const next = lines.findIndex(
    (line, index) => index > start && /^#{1,3} /.test(line),
  );
  const found = blocks.filter(
    ({ language: actual, line }) =>
      actual === language && line > start && (next < 0 || line <= next),
  );
  if (found.length === 0) {
    throw new Error(`'${heading}' of ${page} has no ${language} block.`);
  }
  return found.map(block => block.text);
}

/** Splits a `diff` block into the text before and after the change. */
export function sidesOf(diff: string): { before: string; after: string } {
  const without = (sign: string) =>
    diff
      .split('\n')
      .filter(line => !line.startsWith(sign))
      .map(line => line.slice(1))
      .join('\n');
  return { before: without('+'), after: without('-') };
}
