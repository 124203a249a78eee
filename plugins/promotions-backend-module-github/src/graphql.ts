import { z } from 'zod';
import { GithubApi } from './GithubApi';

const responseSchema = z.object({
  data: z.unknown().optional(),
  errors: z
    .array(
      z.object({
        type: z.string().optional(),
        message: z.string(),
        extensions: z.object({ code: z.string().optional() }).optional(),
      }),
    )
    .default([]),
});

/** GraphQL reports most failures in `errors`, with the status 200. */
export function sendGraphql(
  api: GithubApi,
  query: string,
  variables: Record<string, string>,
) {
  return api.graphql.ask(
    { method: 'POST', path: '/graphql', body: { query, variables } },
    { status: 200, schema: responseSchema },
  );
}
