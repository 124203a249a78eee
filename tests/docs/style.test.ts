import { Page, readPage, readPages } from './lib/pages';

/** Describes its benchmarks in the terms of the code. */
const PERFORMANCE = 'docs/operations/performance.md';

/** Tell operators about changes of the API, in its terms. */
const UPGRADING = /^docs\/operations\/upgrading/;

/** The pages that take a company from installation to an incident, in order. */
const MAIN_PATH = [
  'argo-cd-boards.md',
  'take-over.md',
  'promote-everywhere.md',
  'on-call.md',
].map(name => readPage(`docs/guides/${name}`));

/** Quoted labels of the interface, headings that repeat one, and git's own term. */
const NOT_TERMS = /\b_[^_]+_\b|^## Request an override$|pull\s+request/gm;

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
    expect(readConcepts().length).toBeLessThanOrEqual(10);
  });
});

describe('the main path', () => {
  it('needs at most fifteen terms, including all of Concepts', () => {
    const prose = MAIN_PATH.map(proseOf).join('\n').replace(NOT_TERMS, '');
    const used = readGlossary().filter(term =>
      new RegExp(`\\b${term.replace(/ /g, '\\s+')}(s|d|ed)?\\b`, 'i').test(
        prose,
      ),
    );
    const terms = [...readConcepts(), ...used];

    expect(used).toContain('Approval');
    // Compares the lists, so that a failure names the terms.
    expect(terms).toEqual(terms.slice(0, 15));
  });

  it.each(MAIN_PATH)('begins $name with an example', ({ text }) => {
    const [introduction] = text.split(/^## /m);

    expect(introduction).toMatch(/^```\w/m);
  });

  it('ends each page with a link to the next', () => {
    const links = MAIN_PATH.slice(0, -1).map(
      ({ text }) => /\nNext: \[.+?\]\((.+?)\).*\n$/.exec(text)?.[1],
    );

    expect(links.map(link => `docs/guides/${link}`)).toEqual(
      MAIN_PATH.slice(1).map(({ name }) => name),
    );
  });
});

/** Returns the terms that Concepts defines, which are in bold. */
function readConcepts(): string[] {
  const { text } = readPage('docs/concepts.md');
  return Array.from(text.matchAll(/\*\*(.+?)\*\*/g), ([, term]) => term);
}

/** Returns the first column of the glossary, without the names of the API. */
function readGlossary(): string[] {
  const [tables] = readPage('docs/glossary.md').text.split('\n## Names in');
  return Array.from(
    tables.matchAll(/^\| \[?(?!Term )(\w[\w ]*\w)/gm),
    ([, term]) => term,
  );
}

/** Removes code blocks, code spans and link targets. */
function proseOf({ text }: Page): string {
  return text.replace(/```[\s\S]*?```|`[^`]*`|\]\([^)]*\)/g, '');
}
