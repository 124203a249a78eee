import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import { ROOT } from '../docs/lib/pages';
import { readReleased, releases } from './lib/stored';
import type { Surface } from './lib/surface';

const PACKAGE = path.join(ROOT, 'plugins/promotions-common');

const read = (file: string) =>
  fs.readFileSync(path.join(PACKAGE, file), 'utf8');

/**
 * Lists the re-exports of a file. Any other statement is listed by its text,
 * so that `export *` cannot add names unnoticed.
 */
function exportsOf(file: string): Array<{ name: string; deprecated: boolean }> {
  const source = ts.createSourceFile(
    file,
    read(file),
    ts.ScriptTarget.Latest,
    true,
  );
  return source.statements.flatMap(statement => {
    const clause = ts.isExportDeclaration(statement) && statement.exportClause;
    return clause && ts.isNamedExports(clause)
      ? clause.elements.map(element => ({
          name: element.name.text,
          deprecated: Boolean(ts.getJSDocDeprecatedTag(element)?.comment),
        }))
      : [{ name: statement.getText(), deprecated: false }];
  });
}

describe('the root of promotions-common', () => {
  const deprecated = exportsOf('src/deprecated.ts');

  it('exports only the names in the README and the deprecated names', () => {
    const [, api] = read('README.md').split('\n## Public API\n');
    const lists = api.slice(api.indexOf('\n### '));
    const listed = [...lists.matchAll(/`(\w+)`/g)].map(([, name]) => name);

    expect(
      exportsOf('src/index.ts')
        .map(({ name }) => name)
        .sort(),
    ).toEqual([...listed, "export * from './deprecated';"].sort());
  });

  it('has no deprecated export that was never released', () => {
    const released = releases().flatMap(release => {
      const surface: Surface = JSON.parse(
        readReleased(release, 'surface.json'),
      );
      return Object.keys(surface.exports['promotions-common']);
    });

    expect(deprecated.filter(({ name }) => !released.includes(name))).toEqual(
      [],
    );
  });

  it('gives a reason for every deprecation', () => {
    expect(deprecated.filter(entry => !entry.deprecated)).toEqual([]);
  });
});
