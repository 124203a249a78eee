import { readPage } from '../docs/lib/pages';

/**
 * The code blocks of one section of the documentation, as they are typed.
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
    ({ language: of, line }) =>
      of === language && line > start && (next < 0 || line <= next),
  );
  if (found.length === 0) {
    throw new Error(`'${heading}' of ${page} has no block of ${language}.`);
  }
  return found.map(block => block.text);
}
