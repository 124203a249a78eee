import { only, Source } from '../Source';
import { childrenOf, findElements, nameOf } from './jsx';
import { describePlace, Part } from './parts';

const LISTS = ['Sidebar', 'SidebarGroup', 'SidebarScrollWrapper'];

/** Whether the app has a sidebar that does not list new pages by itself. */
export function hasFixedSidebar(sources: Source[]): boolean {
  return findElements(sources, 'Sidebar').some(
    ({ source }) =>
      !source
        .all('CallExpression')
        .some(({ callee }) => source.textOf(callee).endsWith('.rest')),
  );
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
  const hasMenu = links.length > 1;
  return {
    imports: ['PromotionsSidebarItem'],
    jsx: '<PromotionsSidebarItem />',
    anchors: hasMenu ? links.slice(-1) : [],
    step: hasMenu
      ? undefined
      : `Add the entry to the sidebar in ${describePlace(sidebars, folder)}`,
  };
}
