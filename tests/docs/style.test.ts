import { Page, readPages } from './lib/pages';

/** Describes its benchmarks in the terms of the code. */
const PERFORMANCE = 'docs/operations/performance.md';

const manual = readPages().filter(({ name }) =>
  /^docs\/(?!reference\/|contributing\/)/.test(name),
);

describe('the manual outside the reference', () => {
  it('uses `freight`, `gate` and `hold` only as the names of keys', () => {
    const uses = manual
      .filter(({ name }) => name !== PERFORMANCE)
      .flatMap(page =>
        (proseOf(page).match(/\b(freight|gates?|a hold)\b/gi) ?? []).map(
          term => `${page.name}: ${term}`,
        ),
      );

    expect(uses).toEqual([]);
  });
});

/** Removes code blocks, code spans and link targets. */
function proseOf({ text }: Page): string {
  return text.replace(/```[\s\S]*?```|`[^`]*`|\]\([^)]*\)/g, '');
}
