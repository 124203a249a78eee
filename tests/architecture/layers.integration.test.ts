import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';

const backendSrc = join(__dirname, '../../plugins/promotions-backend/src');
const eslint = join(
  dirname(require.resolve('eslint/package.json')),
  'bin/eslint.js',
);

/** Lints `source` as if it were the given file, and returns the broken rules. */
function lint(file: string, source: string): string[] {
  const { stdout } = spawnSync(
    process.execPath,
    [
      eslint,
      '--format=json',
      '--stdin',
      '--stdin-filename',
      join(backendSrc, file),
    ],
    { input: source, encoding: 'utf8' },
  );
  const [{ messages }] = JSON.parse(stdout);
  return messages.map(({ ruleId }: { ruleId: string }) => ruleId);
}

describe('the layers of the backend', () => {
  it('are the only top-level folders', () => {
    const folders = readdirSync(backendSrc, { withFileTypes: true })
      .filter(entry => entry.isDirectory())
      .map(entry => entry.name);
    expect(folders.sort()).toEqual([
      ...[
        'catalog',
        'database',
        'engine',
        'execution',
        'fleet',
        'integrations',
      ],
      ...['lib', 'outbound', 'permissions', 'queue', 'service'],
    ]);
  });

  it('may import a lower layer', () => {
    const source = "export type { Store } from '../database/Store';\n";
    expect(lint('engine/example.ts', source)).toEqual([]);
  }, 120_000);

  it('may not import a higher layer, even for a type', () => {
    const source = "export type { Engine } from '../engine/createEngine';\n";
    expect(lint('database/example.ts', source)).toEqual([
      'import/no-restricted-paths',
    ]);
  }, 120_000);
});
