import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { ignoreUnreadable } from './errors';
import { GithubApi } from './GithubApi';
import { sendGraphql } from './graphql';

const FILE_QUERY = `query ($id: ID!) {
  node(id: $id) { ... on WorkflowRun { file { repositoryName } } }
}`;

const REPOSITORY_QUERY = `query ($owner: String!, $name: String!) {
  repository(owner: $owner, name: $name) { databaseId }
}`;

const fileSchema = z.object({
  node: z.object({ file: z.object({ repositoryName: z.string() }) }),
});

const repositorySchema = z.object({
  repository: z.object({ databaseId: z.number() }),
});

/**
 * Cached by workflow run. Each poll needs the source, and GraphQL has no conditional
 * requests that would spare the rate limit.
 */
const sources = new Cache<{ id?: number }>({ ttlMs: 5 * 60_000 });

/**
 * Returns the ID of the repository that defines the workflow of a run, or
 * undefined if the credentials cannot read it. The REST API does not report it.
 */
export async function findWorkflowSource(
  api: GithubApi,
  run: { node_id?: string; workflow_url?: string },
): Promise<number | undefined> {
  const query = async <T>(
    text: string,
    variables: Record<string, string>,
    schema: z.ZodType<T>,
  ) => {
    const response = await sendGraphql(api, text, variables).catch(
      ignoreUnreadable,
    );
    return schema.safeParse(response?.data).data;
  };
  const key = `${run.workflow_url} ${run.node_id}`;
  let source = sources.get(key);
  if (!source && run.node_id) {
    const found = await query(FILE_QUERY, { id: run.node_id }, fileSchema);
    const [owner, name] =
      found?.node.file.repositoryName.split('/').slice(-2) ?? [];
    const named = name
      ? await query(REPOSITORY_QUERY, { owner, name }, repositorySchema)
      : undefined;
    source = { id: named?.repository.databaseId };
    sources.set(key, source);
  }
  return source?.id;
}
