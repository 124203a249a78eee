import { App, UnsupportedAppError } from './App';
import { discoversAll } from './configuration';
import { BACKEND, hostPlugin, PackedPackage } from './packages';
import { indented } from './report';
import { Insertion, only, Source } from './Source';
import { Workspace } from './Workspace';

const DEFAULTS = '@backstage/backend-defaults';

/** Whether the backend imports the plugin or module, or discovers it among its dependencies. */
export function isInBackend(app: App, backend: Workspace, name: string) {
  return (
    backend.imports(name) ||
    (backend.dependsOn(name) && loadsDependencies(app, backend))
  );
}

/** Returns the insertions that add the missing packages before the backend starts. */
export function addToBackend(
  app: App,
  backend: Workspace,
  packages: PackedPackage[],
): Insertion[] {
  const missing = packages.filter(it => !isInBackend(app, backend, it.name));
  for (const module of missing) {
    const host = hostPlugin(module);
    if (host && !isInBackend(app, backend, host)) {
      throw new UnsupportedAppError(
        `${module.name} needs ${host} in the backend. Add that first, or leave the module out of --modules.`,
      );
    }
  }
  if (missing.length === 0 || loadsDependencies(app, backend)) {
    return [];
  }
  const start = only(backend.sources.flatMap(findStarts));
  const lines = missing
    .map(({ name }) => formatAdd(name, start?.variable, start?.source))
    .join('\n');
  if (start && !hasDiscovery(backend)) {
    const heading = backend.imports(BACKEND) ? '' : '// promotions plugin\n';
    return [start.source.before(start.statement, heading + lines)];
  }
  // A package that is both added and discovered stops the backend.
  const condition = hasDiscovery(backend)
    ? 'Unless backend.packages makes the backend discover these packages, add them'
    : 'Add the packages to the backend';
  const place = start?.source.file ?? `${backend.folder}/src`;
  app.manualSteps.push(
    `${condition} before it starts, in ${place}:\n${indented(lines)}`,
  );
  return [];
}

/** Formats the statement as the Prettier of a new app does. */
export function formatAdd(name: string, variable = 'backend', at?: Source) {
  const module = at?.quote(name) ?? `'${name}'`;
  const fits = (text: string) =>
    text.split('\n').every(line => line.length <= 80);
  return (
    [
      `${variable}.add(import(${module}));`,
      `${variable}.add(\n  import(${module}),\n);`,
    ].find(fits) ?? `${variable}.add(\n  import(\n    ${module}\n  ),\n);`
  );
}

/** Finds the statements that start a backend in the block that creates it. */
function findStarts(source: Source) {
  return source.findCalls(DEFAULTS, 'createBackend').flatMap(call => {
    const declarator = source.parentOf(call)!;
    if (declarator.type !== 'VariableDeclarator') {
      return [];
    }
    const variable = source.textOf(declarator.id);
    const block = source.parentOf(source.parentOf(declarator)!);
    return source
      .all('ExpressionStatement')
      .filter(statement => source.parentOf(statement) === block)
      .filter(statement =>
        source
          .all('CallExpression', statement)
          .some(({ callee }) => isStart(source.textOf(callee), variable)),
      )
      .map(statement => ({ source, statement, variable }));
  });
}

function isStart(callee: string, variable: string): boolean {
  return callee.replace(/\s/g, '') === `${variable}.start`;
}

function loadsDependencies(app: App, backend: Workspace): boolean {
  return hasDiscovery(backend) && discoversAll(app, 'backend');
}

function hasDiscovery(backend: Workspace): boolean {
  return backend
    .findImporters(DEFAULTS)
    .flatMap(source => source.all('Identifier'))
    .some(({ name }) => name === 'discoveryFeatureLoader');
}
