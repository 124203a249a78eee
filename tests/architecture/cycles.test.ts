import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

const ROOT = join(__dirname, '../..');

/** Lists the files of the same package that a file imports, also for their types. */
function listImports(file: string): string[] {
  return [...readFileSync(file, 'utf8').matchAll(/ from '(\.[^']*)';$/gm)]
    .map(([, name]) => join(dirname(file), name))
    .flatMap(
      it =>
        [`${it}.ts`, `${it}.tsx`, join(it, 'index.ts')].find(existsSync) ?? [],
    );
}

it('no source files import each other in a cycle', () => {
  const cycles: string[] = [];
  const done = new Set<string>();
  const visit = (file: string, path: string[]) => {
    if (path.includes(file)) {
      const cycle = [...path.slice(path.indexOf(file)), file];
      cycles.push(cycle.map(it => relative(ROOT, it)).join(' -> '));
    } else if (!done.has(file)) {
      listImports(file).forEach(it => visit(it, [...path, file]));
      done.add(file);
    }
  };

  const files = globSync('{plugins/*,packages/cli}/src/**/*.{ts,tsx}', {
    cwd: ROOT,
    exclude: ['**/*.test.*', '**/__testUtils__/**'],
  });
  files.forEach(it => visit(join(ROOT, it), []));

  expect(done.size).toBeGreaterThan(1000);
  expect(cycles).toEqual([]);
});
