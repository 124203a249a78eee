import { ForgeResponse } from '@promotions/testkit/forges';
import { z } from 'zod';

/**
 * Request handlers by `<method> <path in the project>`. `:id` matches one
 * segment.
 */
export type Routes = Record<
  string,
  (params: unknown, id: string) => ForgeResponse | Promise<ForgeResponse>
>;

export const ok = (body: unknown): ForgeResponse => ({ status: 200, body });
export const created = (body: unknown): ForgeResponse => ({
  status: 201,
  body,
});
export const refuse = (status: number, message: unknown): ForgeResponse => ({
  status,
  body: { message },
});

/** Strict, unlike GitLab, to catch misspelled parameters. */
export const listQuery = z.strictObject({
  page: z.coerce.number().default(1),
  per_page: z.coerce.number().max(100).default(20),
  order_by: z.enum(['id', 'created_at']).optional(),
  sort: z.enum(['asc', 'desc']).optional(),
});

export function pageOf<T>(
  items: T[],
  { page, per_page: size, sort }: z.infer<typeof listQuery>,
): T[] {
  const sorted = sort === 'desc' ? [...items].reverse() : items;
  return sorted.slice((page - 1) * size, page * size);
}
