import { Client } from './Client';

let versionCount = 0;

export async function findPipeline(
  client: Client,
  name: string,
): Promise<string> {
  const { items } = await client.request(
    `/pipelines?entityRef=component:default/${name}`,
  );
  return items[0].id;
}

/** Lets a replica read the document of a pipeline, and returns the pipeline's ID. */
export async function readPipeline(
  client: Client,
  name: string,
): Promise<string> {
  const id = await findPipeline(client, name);
  await reread(client, id);
  return id;
}

/** Rereads a document, and returns its status. */
async function refresh(
  client: Client,
  id: string,
): Promise<{ state: string; errors: unknown[] }> {
  await client.request(`/pipelines/${id}/refresh`, { method: 'POST' });
  return (await client.request(`/pipelines/${id}`)).document;
}

/** Rereads a document that must be valid. */
export async function reread(client: Client, id: string): Promise<void> {
  const { state, errors } = await refresh(client, id);
  if (state !== 'Good') {
    throw new Error(`Invalid document: ${JSON.stringify(errors)}`);
  }
}

/** Creates a version that is newer than all others. */
export async function createVersion(
  client: Client,
  pipelineId: string,
): Promise<{ version: string; id: string }> {
  const version = `2.${++versionCount}.0`;
  const artifacts = [{ kind: 'generic', name: 'app', version }];
  const { id } = await client.request(`/pipelines/${pipelineId}/freight`, {
    body: { artifacts },
  });
  return { version, id };
}
