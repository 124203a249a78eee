import { Config } from '@backstage/config';
import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { readList } from '../readList';
import { ClusterError, CREDENTIALS_KEY } from './errors';
import { locationFields } from './objects';

const tokenSchema = z
  .string()
  .trim()
  .regex(/^[!-~]+$/, 'must be only the token, without `Bearer` or spaces');

const credentialSchema = z
  .strictObject({
    cluster: locationFields.cluster.regex(
      /^[^*?]*$/,
      'must be the exact name of one cluster, without wildcards',
    ),
    token: tokenSchema.optional(),
    tokenFile: z.string().min(1).optional(),
  })
  .refine(
    ({ token, tokenFile }) =>
      (token === undefined) !== (tokenFile === undefined),
    'must have exactly one of `token` and `tokenFile`. A key is dropped if its environment variable is not set',
  );

/** The bearer token of Promotions for one cluster, or the file that contains it. */
export type Credential = z.output<typeof credentialSchema>;

export function readCredentials(config: Config): Credential[] {
  const clusters = new Set<string>();
  return readList(
    config,
    CREDENTIALS_KEY,
    credentialSchema.refine(
      ({ cluster }) => !clusters.has(cluster) && clusters.add(cluster),
      'repeats a cluster. Keep one entry for each cluster',
    ),
  );
}

/** Reads a token file on every call, so that a rotation takes effect at once. */
export async function loadToken(credential: Credential): Promise<string> {
  const { cluster, token, tokenFile } = credential;
  const unusable = (cause: string) =>
    new ClusterError(
      `The token file for the cluster ${cluster} ${cause}. Ask an administrator to check \`tokenFile\` in \`${CREDENTIALS_KEY}\`.`,
      // Like a rejected token: a new step fails, and a running step waits for the rotation.
      { status: 401, terminal: true },
    );
  const { data } = tokenSchema.safeParse(
    tokenFile === undefined
      ? token
      : await readFile(tokenFile, 'utf8').catch(({ code }) => {
          throw unusable(`cannot be read (${code})`);
        }),
  );
  if (data === undefined) {
    throw unusable('is empty or contains more than a token');
  }
  return data;
}
