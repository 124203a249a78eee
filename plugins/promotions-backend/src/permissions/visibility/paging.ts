import { Page } from '@promotions/backstage-plugin-promotions-common';

/** Page size of follow-up queries after hidden items were filtered out. */
const REFILL_SIZE = 100;

/**
 * Returns a page of visible items, reading until the page is full or no items
 * remain. The cursor always points to a visible item, so it reveals nothing
 * about hidden ones.
 */
export async function pageOfVisible<T>(options: {
  limit: number;
  cursor?: string;
  list(query: { limit: number; cursor?: string }): Promise<Page<T>>;
  /** Filters items to the visible ones, preserving order. */
  visible(items: T[]): Promise<T[]>;
}): Promise<Page<T>> {
  const { list, visible } = options;
  const items: T[] = [];
  let { limit, cursor } = options;
  for (;;) {
    const page = await list({ limit, cursor });
    const visibleItems = await visible(page.items);
    const missing = options.limit - items.length;
    if (visibleItems.length < missing) {
      items.push(...visibleItems);
      if (page.nextCursor === undefined) {
        return { items };
      }
      cursor = page.nextCursor;
      limit = REFILL_SIZE;
    } else {
      const last = page.items.indexOf(visibleItems[missing - 1]);
      items.push(...visibleItems.slice(0, missing));
      const { nextCursor } =
        last === page.items.length - 1
          ? page
          : await list({ limit: last + 1, cursor });
      return { items, nextCursor };
    }
  }
}
