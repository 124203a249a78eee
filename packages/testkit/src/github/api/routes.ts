import { z } from 'zod';
import type { ForgeResponse } from '../../forges/pullRequestContract';
import { SimulatedRepository } from '../SimulatedRepository';
import { Endpoint } from '../types';

export interface ApiRequest {
  repository: SimulatedRepository;
  /** Decoded path parameters. */
  params: Record<string, string>;
  query: Record<string, string>;
  body: unknown;
}

/** Handlers parse with strict schemas, so that a misspelled field fails a test. */
export type Handler = (
  request: ApiRequest,
) => ForgeResponse | Promise<ForgeResponse>;

export type Routes = Partial<Record<Endpoint, Handler>>;

export const pageQuery = z.strictObject({
  per_page: z.coerce.number().max(100).default(30),
  page: z.coerce.number().default(1),
});

export function pageOf<T>(
  all: T[],
  { per_page: size, page }: z.infer<typeof pageQuery>,
): T[] {
  return all.slice((page - 1) * size, page * size);
}
