import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import ts from 'typescript';

const PLUGINS = join(__dirname, '../../plugins');
const PRIVATE_ENTRY_POINTS = ['./internal', './pages', './planner'];

const packages = readdirSync(PLUGINS).flatMap(name => {
  const { exports = {} } = JSON.parse(
    readFileSync(join(PLUGINS, name, 'package.json'), 'utf8'),
  );
  const entryPoints = Object.entries<string>(exports)
    .filter(([mount]) => !PRIVATE_ENTRY_POINTS.includes(mount))
    .map(([, file]) => join(PLUGINS, name, file))
    .filter(file => file.endsWith('.ts'));
  return PRIVATE_ENTRY_POINTS.some(mount => mount in exports)
    ? [{ name, entryPoints }]
    : [];
});

/** Lists the `@public` declarations that none of the entry points exports. */
function needlessTags(src: string, entryPoints: string[]): string[] {
  // Only tags and re-exports matter, so most files need not be parsed.
  const files = readdirSync(src, { recursive: true, encoding: 'utf8' })
    .filter(file => /(?<!\.test)\.ts$/.test(file))
    .map(file => join(src, file))
    .filter(file =>
      /@public|^export (type )?[*{]/m.test(readFileSync(file, 'utf8')),
    );
  const program = ts.createProgram([...entryPoints, ...files], {
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    noLib: true,
    noResolve: true,
    types: [],
  });
  const checker = program.getTypeChecker();
  const exportsOf = (file: string) => {
    const module = checker.getSymbolAtLocation(program.getSourceFile(file)!);
    return (module ? checker.getExportsOfModule(module) : []).map(symbol =>
      symbol.flags & ts.SymbolFlags.Alias
        ? checker.getAliasedSymbol(symbol)
        : symbol,
    );
  };
  const exported = new Set(entryPoints.flatMap(exportsOf));
  return [...new Set(files.flatMap(exportsOf))]
    .filter(symbol => !exported.has(symbol))
    .flatMap(({ name, declarations = [] }) =>
      declarations
        .filter(node => ts.getJSDocPublicTag(node))
        .map(
          node => `${relative(src, node.getSourceFile().fileName)}: ${name}`,
        ),
    );
}

describe.each(packages)(
  'the private entry points of $name',
  ({ name, entryPoints }) => {
    it('have no @public tags', () => {
      expect(needlessTags(join(PLUGINS, name, 'src'), entryPoints)).toEqual([]);
    });
  },
);
