import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';

const SOURCES = path.resolve(__dirname, '../../plugins/promotions/src');
const LIBRARY = path.dirname(require.resolve('@backstage/ui/css/styles.css'));

/** Matches the tokens that every stylesheet of `@backstage/ui` from 0.10 to 0.20 defines. */
const IN_EVERY_VERSION =
  /^(animate-pulse|black|white|ring|scrollbar(-thumb)?|font-.*|radius-.*|space.*|(bg|border|fg)-(danger|success|warning)|bg-solid.*|fg-(disabled|primary|secondary|solid.*))$/;

function findTokens(pattern: RegExp, folder: string, files: string): string[] {
  return globSync(files, { cwd: folder })
    .map(file => readFileSync(path.join(folder, file), 'utf8'))
    .flatMap(text => Array.from(text.matchAll(pattern), ([, name]) => name));
}

it('has a default for each token that the stylesheet of an older app lacks', () => {
  const USE = /var\(--bui-([\w-]+)/g;
  const DEFINITION = /--bui-([\w-]+):/g;
  const global = findTokens(DEFINITION, LIBRARY, 'styles.css');
  const used = [
    ...findTokens(USE, SOURCES, '**/*.{css,tsx}'),
    ...findTokens(USE, LIBRARY, '../components/**/*.css.esm.js'),
  ].filter(name => global.includes(name) && !IN_EVERY_VERSION.test(name));

  expect(used).toContain('accent-bg');
  expect(findTokens(DEFINITION, SOURCES, 'ui/tokens.module.css')).toEqual(
    expect.arrayContaining(used),
  );
});
