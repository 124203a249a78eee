import { z } from 'zod';
import { ok } from './responses';
import { Handler } from './routes';

const queryBody = z.strictObject({
  query: z.string().includes('associatedPullRequests'),
  variables: z.strictObject({
    owner: z.string(),
    repo: z.string(),
    head: z.string(),
  }),
});

export function graphqlVariables(body: unknown): Record<string, string> {
  return queryBody.parse(body).variables;
}

/** The one query of Backstage's scaffolder: a branch and its open pull requests. */
export const graphql: Handler = async ({ repository, params }) => {
  const edges = repository.openPulls(params.head).map(({ number }) => ({
    node: { id: `PR_${number}`, number, url: repository.pullUrl(number) },
  }));
  const exists = await repository.head(params.head);
  const ref = exists ? { associatedPullRequests: { edges } } : null;
  return ok({ data: { repository: { ref } } });
};
