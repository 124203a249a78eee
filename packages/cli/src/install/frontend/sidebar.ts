import { only, Source } from '../Source';
import { childrenOf, findElements, nameOf } from './jsx';
import { describePlace, Part } from './parts';

const LISTS = ['Sidebar', 'SidebarGroup', 'SidebarScrollWrapper'];

/** Whether the app has a sidebar that does not call `rest` for the pages that it does not name. */
export function hasFixedSidebar(sources: Source[]): boolean {
  return findElements(sources, 'Sidebar').some(
    ({ source }) => !calls(source, /\.rest$/),
  );
}

function calls(source: Source, callee: RegExp): boolean {
  return source
    .all('CallExpression')
    .some(it => callee.test(source.textOf(it.callee)));
}

/** Returns the entry, for the end of the sidebar's longest list of links. */
export function sidebarPart(sources: Source[], folder: string): Part {
  const sidebars = findElements(sources, 'Sidebar');
  const sidebar = only(sidebars);
  const [links = []] = (sidebar?.source.all('JSXElement', sidebar.node) ?? [])
    .map(node => ({ source: sidebar!.source, node }))
    .filter(element => LISTS.includes(nameOf(element)))
    .map(list => childrenOf(list, 'SidebarItem'))
    .sort((a, b) => b.length - a.length);
  // A single link is usually the settings or the search, and not the menu.
  // Whether `items` has our page depends on the version of Backstage.
  const hasMenu = links.length > 1 && !calls(sidebar!.source, /^items\b/);
  return {
    imports: ['PromotionsSidebarItem'],
    jsx: '<PromotionsSidebarItem />',
    anchors: hasMenu ? links.slice(-1) : [],
    step: hasMenu
      ? undefined
      : `Unless the sidebar shows Promotions, add the entry in ${describePlace(
          sidebars,
          folder,
        )}`,
  };
}
