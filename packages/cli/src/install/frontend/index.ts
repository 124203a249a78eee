import { App } from '../App';
import { discoversAll } from '../configuration';
import { FRONTEND } from '../packages';
import { describeInsertions, indented } from '../report';
import { Insertion, only, Source } from '../Source';
import { Workspace } from '../Workspace';
import { entityPageParts, hasOwnEntityPage } from './entityPage';
import { attributeOf, childrenOf, findElements } from './jsx';
import { addParts, describePlace, LEGACY, Part } from './parts';
import { hasFixedSidebar, listRemovalSteps, sidebarPart } from './sidebar';

const NEW_SYSTEM = '@backstage/frontend-defaults';
const OLD_SYSTEM = '@backstage/app-defaults';
const STYLES = '@backstage/ui/css/styles.css';

/** Returns the insertions that add the page, the tab, the card and the sidebar entry. */
export function addToFrontend(app: App, frontend: Workspace): Insertion[] {
  if (!frontend.imports(STYLES)) {
    app.manualSteps.push(describeMissingStyles(frontend));
  }
  const owner =
    frontend
      .withDependencies()
      .find(({ sources }) =>
        [NEW_SYSTEM, OLD_SYSTEM].some(it => findApps(sources, it).length > 0),
      ) ?? frontend;
  const insertions = planFrontend(app, owner);
  // Edit only a frontend package that does not use the plugin yet, and otherwise list
  // the edits as a manual step. The user may have removed a part on purpose, and if the
  // app is in a library package, other repositories may use it.
  const isInstalled = owner.imports(LEGACY) || owner.imports(FRONTEND);
  if (insertions.length === 0 || (owner === frontend && !isInstalled)) {
    return insertions;
  }
  const dependency = owner.dependsOn(FRONTEND)
    ? ''
    : ` Add ${FRONTEND} to the dependencies in ${owner.file}, as in ${frontend.file}.`;
  app.manualSteps.push(
    `Add the parts that the frontend lacks.${dependency}\n${describeInsertions(
      insertions,
    )}`,
  );
  return [];
}

/**
 * An app with its own routes and entity page gets the components of the old
 * system, even if it converts them to the new one. The converted plugin replaces
 * the new one, which has the same ID, so an app cannot mix the two.
 */
function planFrontend(app: App, owner: Workspace): Insertion[] {
  const { folder } = owner;
  // A migrated app may still have the files of its old frontend.
  const sources = owner.listUsedSources();
  const hasRoutes = findElements(sources, 'FlatRoutes').length > 0;
  const isOld =
    (hasRoutes && hasOwnEntityPage(sources)) ||
    findApps(sources, OLD_SYSTEM).length > 0;
  if (isOld) {
    return addParts(app, sources, [
      pagePart(sources, folder),
      ...entityPageParts(sources, folder),
      sidebarPart(sources, folder),
    ]);
  }
  const insertions = addFeature(app, sources, folder);
  if (hasFixedSidebar(sources)) {
    insertions.push(...addParts(app, sources, [sidebarPart(sources, folder)]));
  } else {
    app.manualSteps.push(...listRemovalSteps(sources));
  }
  return insertions;
}

function pagePart(sources: Source[], folder: string): Part {
  const lists = findElements(sources, 'FlatRoutes');
  const list = only(lists);
  const anchors = list ? childrenOf(list, 'Route').slice(-1) : [];
  const isTaken = findElements(sources, 'Route').some(
    route => attributeOf(route, 'path') === '/promotions',
  );
  // Any path works, because links and the sidebar entry resolve it from the route.
  const path = isTaken ? '/release-promotions' : '/promotions';
  return {
    imports: ['PromotionsPage'],
    jsx: `<Route path="${path}" element={<PromotionsPage />} />`,
    anchors,
    step:
      anchors.length > 0
        ? undefined
        : `Add the page to <FlatRoutes> in ${describePlace(lists, folder)}`,
  };
}

/** Adds the plugin as the last feature, because their order is the order of the app's tabs. */
function addFeature(app: App, sources: Source[], folder: string): Insertion[] {
  if (
    discoversAll(app, 'app') ||
    sources.some(source => source.findImports(FRONTEND).length > 0)
  ) {
    return [];
  }
  const calls = findApps(sources, NEW_SYSTEM);
  const { source, node } = only(calls) ?? {};
  const [options] = node?.arguments ?? [];
  const features = (
    options?.type === 'ObjectExpression' ? options.properties : []
  )
    .filter(property => property.type === 'ObjectProperty')
    .find(({ key }) => source?.textOf(key) === 'features')?.value;
  if (source && features?.type === 'ArrayExpression') {
    return [
      source.append(features, 'promotionsPlugin'),
      source.addImport('promotionsPlugin', FRONTEND),
    ];
  }
  const code = `import promotionsPlugin from '${FRONTEND}';\ncreateApp({ features: [/* … */ promotionsPlugin] });`;
  app.manualSteps.push(
    `Add the plugin to the app's features in ${describePlace(
      calls,
      folder,
    )}:\n${indented(code)}`,
  );
  return [];
}

function findApps(sources: Source[], module: string) {
  return sources.flatMap(source =>
    source.findCalls(module, 'createApp').map(node => ({ source, node })),
  );
}

/** The stylesheet applies to every page, so the user decides whether to add it. */
function describeMissingStyles(frontend: Workspace): string {
  const dependency = frontend.dependsOn('@backstage/ui')
    ? ''
    : `run \`yarn --cwd ${frontend.folder} add @backstage/ui@^0.18.0\`, and `;
  return `The pages of Promotions are unstyled without Backstage's stylesheet. It also sets the default font and background of your own pages, so check them afterwards. To add it, ${dependency}put this into ${frontend.folder}/src/index.tsx:\n  import '${STYLES}';`;
}
