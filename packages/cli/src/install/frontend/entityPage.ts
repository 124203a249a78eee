import { only, Source } from '../Source';
import {
  attributeOf,
  childrenOf,
  findElements,
  findReachable,
  Found,
  nameOf,
} from './jsx';
import { describePlace, Part } from './parts';

const TAB = 'EntityLayout.Route';
const CASE = 'EntitySwitch.Case';

/** Whether the app lays out its entity pages in JSX, as the old frontend system does. */
export function hasOwnEntityPage(sources: Source[]): boolean {
  return findElements(sources, TAB).length > 0;
}

/** Returns the tab and the card for the pages of components. */
export function entityPageParts(sources: Source[], folder: string): Part[] {
  const { layouts, isComplete } = findComponentLayouts(sources);
  const cards = layouts.flatMap(it => findLastCard(it, sources) ?? []);
  const withoutCard = layouts.filter(it => !findLastCard(it, sources));
  // An app that generates its tabs has no layout to name.
  const placeOf = (found: Found[]) =>
    found.length > 0
      ? describePlace(found, folder)
      : `${folder}, whose entity page the command could not follow`;
  return [
    {
      imports: ['EntityPromotionsContent'],
      // The tab checks the kind, because apps use their default component layout for
      // entities of unknown kinds too.
      jsx: `<${TAB}
  path="/promotions"
  title="Promotions"
  if={entity => entity.kind === 'Component'}
>
  <EntityPromotionsContent />
</${TAB}>`,
      anchors: layouts.map(layout => childrenOf(layout, TAB).at(-1)!),
      step: isComplete
        ? undefined
        : `Add the tab to each layout for components that lacks it, in ${placeOf(
            layouts,
          )}. If the app generates its tabs from a list, add the path, the title and the content there`,
    },
    {
      imports: ['EntityPromotionsCard', 'mayHavePipeline'],
      jsx: `<EntitySwitch>
  <EntitySwitch.Case if={mayHavePipeline}>
    <Grid item xs={12}>
      <EntityPromotionsCard />
    </Grid>
  </EntitySwitch.Case>
</EntitySwitch>`,
      // Several layouts often share one overview.
      anchors: [...new Map(cards.map(it => [it.node, it])).values()],
      step:
        isComplete && withoutCard.length === 0
          ? undefined
          : `Add the card to each Overview tab that lacks it in ${placeOf(
              withoutCard,
            )}. Use the tab's own kind of grid, and EntitySwitch from @backstage/plugin-catalog`,
    },
  ];
}

/** Follows the case `isKind('component')` to the elements that contain tabs. */
function findComponentLayouts(sources: Source[]) {
  const reach = (starts: Found[]) => {
    const found = starts.flatMap(start => findReachable(start, sources));
    return [...new Map(found.map(it => [it.node, it])).values()];
  };
  const isLayout = (element: Found) => childrenOf(element, TAB).length > 0;
  const reached = reach(
    findElements(sources, CASE).filter(it =>
      /^isKind\(['"]component['"]\)$/i.test(attributeOf(it, 'if') ?? ''),
    ),
  );
  const layouts = reached.filter(isLayout);
  // Ignore the switch cases inside a tab's content. Every other case selects a layout,
  // so the result is complete only if each of them leads to one.
  const inTabs = new Set(reach(layouts).map(({ node }) => node));
  const isComplete =
    layouts.length > 0 &&
    reached
      .filter(it => nameOf(it) === CASE && !inTabs.has(it.node))
      .every(it => reach([it]).some(isLayout));
  return { layouts, isComplete };
}

/** Finds the last element of the overview, if it is a grid that the card's JSX fits. */
function findLastCard(layout: Found, sources: Source[]): Found | undefined {
  const overview = only(
    childrenOf(layout, TAB).filter(tab => attributeOf(tab, 'path') === '/'),
  );
  const grid =
    overview && findReachable(overview, sources).find(it => nameOf(it) !== TAB);
  if (
    !grid ||
    nameOf(grid) !== 'Grid' ||
    attributeOf(grid, 'container') !== ''
  ) {
    return undefined;
  }
  const { source, node } = grid;
  const hasItems = findElements([source], 'Grid').some(
    it => attributeOf(it, 'item') === '',
  );
  const last = node.children.findLast(child => child.type !== 'JSXText');
  return hasItems && findElements([source], 'EntitySwitch').length > 0 && last
    ? { source, node: last as Found['node'] }
    : undefined;
}
