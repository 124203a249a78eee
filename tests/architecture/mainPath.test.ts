import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(__dirname, '../..');
const read = (file: string) => readFileSync(join(ROOT, file), 'utf8');

const page = read('ARCHITECTURE.md');
const paths = page
  .split('## From a report to the headline')
  .map(path => path.split(/^\d+\. /m).slice(1));
const findSourceLinks = (text: string) =>
  Array.from(
    text.matchAll(/\[`(\w+)`\]\((\S+\.tsx?)\)/g),
    ([, name, file]) => ({
      name,
      file,
    }),
  );

const listExportedTypes = (file: string) =>
  Array.from(
    read(file).matchAll(/^export (?:interface|type|class) (\w+)/gm),
    ([, name]) => name,
  );

describe('the page that follows a promotion', () => {
  it.each([0, 1])(
    'has at most twelve stops in path %i, each with a link to the code',
    n => {
      const stops = paths[n];
      expect(stops.length).toBeGreaterThan(0);
      expect(stops.length).toBeLessThanOrEqual(12);
      expect(stops.filter(it => findSourceLinks(it).length === 0)).toEqual([]);
    },
  );

  it('links each name to the file that declares it', () => {
    const stale = findSourceLinks(page).filter(
      ({ name, file }) =>
        !new RegExp(`(function|class) ${name}\\b|${name}: operation`).test(
          read(file),
        ),
    );
    expect(stale).toEqual([]);
  });
});

it('a type on the main path is the only one with its name', () => {
  const declared = globSync(
    ['plugins/*/src/**/*.ts?(x)', 'packages/cli/src/**/*.ts'],
    { cwd: ROOT },
  )
    .filter(file => !/\.test\.|[tT]estUtils/.test(file))
    .flatMap(listExportedTypes);
  const onPath = findSourceLinks(page).flatMap(it =>
    listExportedTypes(it.file),
  );
  const ambiguous = ['Release', 'Change', ...onPath].filter(
    name => declared.indexOf(name) !== declared.lastIndexOf(name),
  );
  expect(ambiguous).toEqual([]);
});
