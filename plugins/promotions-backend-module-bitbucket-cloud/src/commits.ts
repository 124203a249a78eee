import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { CloudApi } from './CloudApi';

const commitSchema = z.object({ hash: z.string() });

/** Saves requests, which Bitbucket limits by the hour. */
const fullHashes = new Cache<string>();

/**
 * Expands the 12 characters that pull requests report.
 *
 * @returns undefined if the commit is not in the repository
 */
export async function fullHash(
  api: CloudApi,
  short: string,
): Promise<string | undefined> {
  const key = `${api.repository}@${short}`;
  const path = `/commit/${encodeURIComponent(short)}`;
  const hash =
    fullHashes.get(key) ??
    (await api.askIfAllowed({ path }, commitSchema))?.hash;
  if (hash) {
    fullHashes.set(key, hash);
  }
  return hash;
}

/** Returns the commit of a branch or tag, if it exists. */
export async function resolveRef(
  api: CloudApi,
  kind: 'branches' | 'tags',
  name: string,
): Promise<string | undefined> {
  const path = name.split('/').map(encodeURIComponent).join('/');
  const response = await api.send({ path: `/refs/${kind}/${path}` });
  const schema = z.object({ target: commitSchema });
  return response.status === 404
    ? undefined
    : api.read(response, { status: 200, schema }).target.hash;
}
