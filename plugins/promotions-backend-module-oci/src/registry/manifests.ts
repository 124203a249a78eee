import { Session } from '@promotions/backstage-plugin-promotions-node/internal';
import { hash } from 'node:crypto';
import { z } from 'zod';

export const OCI_INDEX = 'application/vnd.oci.image.index.v1+json';

export const MANIFEST_HEADERS = {
  accept: [
    OCI_INDEX,
    'application/vnd.oci.image.manifest.v1+json',
    'application/vnd.docker.distribution.manifest.list.v2+json',
    'application/vnd.docker.distribution.manifest.v2+json',
  ].join(', '),
};

export const digestSchema = z
  .string()
  .regex(/^(sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128})$/);

export function isDigest(text: string): boolean {
  return digestSchema.safeParse(text).success;
}

export function sha256Digest(content: string): string {
  return `sha256:${hash('sha256', content)}`;
}

/** Uses `HEAD`, which Docker Hub does not count as a pull. */
export async function digestOfTag(
  session: Session,
  api: string,
  tag: string,
): Promise<string | undefined> {
  const url = `${api}/manifests/${tag}`;
  const headers = MANIFEST_HEADERS;
  const head = await session.find(url, { method: 'HEAD', headers });
  const { data } = digestSchema.safeParse(
    head?.headers['docker-content-digest'],
  );
  if (!head || data) {
    return data;
  }
  const full = await session.find(url, { headers });
  return full && sha256Digest(full.body);
}

export function verifyDigest(content: string, digest: string): void {
  const [algorithm, hex] = digest.split(':');
  if (hash(algorithm, content) !== hex) {
    throw new Error(
      `The registry response does not match digest ${digest}. Check the registry's storage, and that no proxy modifies responses.`,
    );
  }
}

/** Tags cannot contain the `+` of a chart's version, so Helm writes `_`. */
export function tagOfVersion(version: string): string {
  return version.replaceAll('+', '_');
}
