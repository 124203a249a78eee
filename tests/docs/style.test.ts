import { Page, readPage, readPages } from './lib/pages';

/** Describes its benchmarks in the terms of the code. */
const PERFORMANCE = 'docs/operations/performance.md';

/** Tell operators about changes of the API, in its terms. */
const UPGRADING = /^docs\/operations\/upgrading/;

const manual = readPages().filter(
  ({ name }) =>
    /^docs\/(?!reference\/|contributing\/)/.test(name) && name !== PERFORMANCE,
);

function usesOf(terms: RegExp, pages: Page[]): string[] {
  return pages.flatMap(page =>
    (proseOf(page).match(terms) ?? []).map(term => `${page.name}: ${term}`),
  );
}

describe('the manual outside the reference', () => {
  it('uses `freight`, `gate` and `hold` only as the names of keys', () => {
    expect(usesOf(/\b(freight|gates?|a hold)\b/gi, manual)).toEqual([]);
  });

  it('uses the words of the pages for the other names that the glossary maps', () => {
    const names =
      /\b(actual\s+version|clearings?|control-flow|desired\s+state|eligible|inbox|timeline)\b/gi;
    const guides = manual.filter(({ name }) => !UPGRADING.test(name));

    expect(usesOf(names, guides)).toEqual([]);
  });

  it('teaches at most ten terms in Concepts', () => {
    const terms = readPage('docs/concepts.md').text.match(/\*\*.+?\*\*/g);

    expect(terms?.length).toBeLessThanOrEqual(10);
  });
});

/** Removes code blocks, code spans and link targets. */
function proseOf({ text }: Page): string {
  return text.replace(/```[\s\S]*?```|`[^`]*`|\]\([^)]*\)/g, '');
}
