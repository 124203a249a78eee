import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';

const eslint = join(
  dirname(require.resolve('eslint/package.json')),
  'bin/eslint.js',
);

const TEST_FOLDERS = ['__testUtils__', 'scenarios'];

/** Returns the rules that a file with this source breaks. */
function lint(file: string, source: string): string[] {
  const { stdout } = spawnSync(
    process.execPath,
    [eslint, '--format=json', '--stdin', '--stdin-filename', file],
    { input: `${source}\n`, encoding: 'utf8' },
  );
  const [{ messages }] = JSON.parse(stdout);
  return messages.map(({ ruleId }: { ruleId: string }) => ruleId);
}

function foldersIn(path: string): string[] {
  return readdirSync(path, { withFileTypes: true })
    .filter(entry => entry.isDirectory() && !TEST_FOLDERS.includes(entry.name))
    .map(entry => entry.name);
}

/** `lower` and `higher` each name a type and its file, in two layers. */
const PACKAGES = [
  {
    name: 'promotions-backend',
    layers:
      'service fleet integrations execution catalog permissions engine queue database outbound lib planner',
    lower: { type: 'Store', file: 'database/Store' },
    higher: { type: 'Engine', file: 'engine/createEngine' },
  },
  {
    name: 'promotions-common',
    layers:
      'views api findings rules execution serving document expression versions windows model lib',
    lower: { type: 'Stage', file: 'model/pipeline' },
    higher: { type: 'Draft', file: 'findings/Draft' },
  },
  {
    name: 'promotions',
    layers:
      'legacy extensions fleet admin trains pipeline metrics promotion ui navigation data model texts',
    lower: { type: 'Polled', file: 'data/usePolling' },
    higher: { type: 'ActorProps', file: 'ui/Actor' },
  },
];

describe.each(PACKAGES)(
  'the layers of $name',
  ({ name, layers, lower, higher }) => {
    const src = join(__dirname, '../../plugins', name, 'src');

    /** Returns the rules that a new file next to `from` breaks by importing `to`. */
    function lintImport(from: typeof lower, to: typeof lower): string[] {
      const [layer] = from.file.split('/');
      return lint(
        join(src, layer, 'example.ts'),
        `export type { ${to.type} } from '../${to.file}';`,
      );
    }

    it('are the only top-level folders', () => {
      const folders = foldersIn(src);
      expect(folders.sort()).toEqual(layers.split(' ').sort());
    });

    it('may import a lower layer', () => {
      expect(lintImport(higher, lower)).toEqual([]);
    }, 120_000);

    it('may not import a higher layer, even for a type', () => {
      expect(lintImport(lower, higher)).toEqual(['import/no-restricted-paths']);
    }, 120_000);
  },
);

describe.each(['execution', 'database'])('the backend layer %s', layer => {
  const backend = join(__dirname, '../../plugins/promotions-backend');

  it('has a direction among all of its folders', () => {
    const { overrides } = require(join(backend, '.eslintrc.js'));
    const [, { zones }] = overrides.at(-1).rules['import/no-restricted-paths'];
    const ordered = zones.flatMap(
      (zone: { target: string; from: string[] }) => [zone.target, ...zone.from],
    );
    const folders = foldersIn(join(backend, 'src', layer)).map(name =>
      join(backend, 'src', layer, name),
    );
    expect(ordered).toEqual(expect.arrayContaining(folders));
  });
});

it('forbids the spread of a literal', () => {
  const file = join(
    __dirname,
    '../../plugins/promotions-common/src/lib/example.ts',
  );
  const source =
    'export const a = [{ ...{ b: 1 } }, ...[1], ...([2] as const)];';
  expect(lint(file, source)).toEqual(Array(3).fill('no-restricted-syntax'));
}, 120_000);
