import { ForgeRequest } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { ignoreUnreadable } from './errors';
import { GithubApi } from './GithubApi';

const PAGE_LIMIT = { pages: 10, perPage: 100 };

/** Returns all items of a list, or undefined if it is unreadable or too long. */
export async function readList<T>(
  api: GithubApi,
  request: ForgeRequest,
  schema: z.ZodType<T[]>,
): Promise<T[] | undefined> {
  const items = await api
    .pages(request, schema, PAGE_LIMIT)
    .catch(ignoreUnreadable);
  return items?.length === PAGE_LIMIT.pages * PAGE_LIMIT.perPage
    ? undefined
    : items;
}
