import { AuthService, DiscoveryService } from '@backstage/backend-plugin-api';
import { parseExactJson } from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { ClusterAuth, ListedCluster } from './ClusterAuth';
import { ClusterError, notKubernetes, toClusterError } from './errors';

export interface ProxyServices {
  auth: AuthService;
  discovery: DiscoveryService;
}

/** One caller's connection to one cluster. */
export interface Connection extends ProxyServices {
  clusterAuth: ClusterAuth;
  cluster: string;
  signal?: AbortSignal;
  beforeEffect?(): Promise<void>;
}

export interface Call {
  path: string;
  /** The resource type, for error messages. */
  about: string;
  query?: Record<string, string | number | boolean | undefined>;
  change?: { method: string; body: unknown; type?: string };
  timeoutMs?: number;
}

/** Maximum size of a response or of one watch event. */
const MAX_RESPONSE_MIB = 64;

/**
 * Sends a request through the Kubernetes plugin's proxy and streams the
 * response.
 */
export async function* requestCluster(
  connection: Connection,
  call: Call,
): AsyncGenerator<string> {
  const clusterToken = await connection.clusterAuth.tokenFor({
    cluster: connection.cluster,
    isWrite: call.change !== undefined,
    listClusters: () => listClusters(connection),
  });
  yield* requestPlugin(
    connection,
    { ...call, path: `/proxy${call.path}` },
    clusterToken,
  );
}

const listSchema = z.object({
  items: z.array(
    z.object({ name: z.string(), authProvider: z.string().default('') }),
  ),
});

export async function listClusters(
  connection: Connection,
): Promise<ListedCluster[]> {
  const { cluster } = connection;
  const list = requestPlugin(connection, {
    path: '/clusters',
    about: 'clusters',
  });
  const { data } = listSchema.safeParse(
    jsonOrText(await readText(cluster, list)),
  );
  if (!data) {
    throw notKubernetes(cluster, 200);
  }
  return data.items;
}

async function* requestPlugin(
  connection: Connection,
  call: Call,
  clusterToken?: string,
): AsyncGenerator<string> {
  const { auth, discovery, cluster, signal } = connection;
  const { path, about, query = {}, change, timeoutMs = 20_000 } = call;
  const url = new URL(`${await discovery.getBaseUrl('kubernetes')}${path}`);
  for (const [key, value] of Object.entries(query)) {
    if (value !== undefined) {
      url.searchParams.set(key, String(value));
    }
  }
  const { token } = await auth.getPluginRequestToken({
    onBehalfOf: await auth.getOwnServiceCredentials(),
    targetPluginId: 'kubernetes',
  });
  if (change) {
    await connection.beforeEffect?.();
  }
  signal?.throwIfAborted();
  const controller = new AbortController();
  const end = () => controller.abort();
  const timer = setTimeout(end, timeoutMs);
  signal?.addEventListener('abort', end);
  try {
    const response = await fetch(url, {
      method: change?.method,
      body: change && JSON.stringify(change.body),
      headers: {
        ...(clusterToken !== undefined && {
          'backstage-kubernetes-authorization':
            clusterToken && `Bearer ${clusterToken}`,
        }),
        authorization: `Bearer ${token}`,
        'backstage-kubernetes-cluster': cluster,
        // Compression would make Backstage buffer watch events.
        'accept-encoding': 'identity',
        ...(change && { 'content-type': change.type ?? 'application/json' }),
      },
      redirect: 'manual',
      signal: controller.signal,
    });
    if (!response.ok) {
      const text = await readText(cluster, chunksOf(response));
      throw toClusterError(cluster, {
        status: response.status,
        // A gateway or webhook may quote the request's headers.
        body: jsonOrText(
          clusterToken ? text.replaceAll(clusterToken, '***') : text,
        ),
        about,
        ownCredential: Boolean(clusterToken),
      });
    }
    yield* chunksOf(response);
  } catch (error) {
    signal?.throwIfAborted();
    if (error instanceof ClusterError) {
      throw error;
    }
    throw new ClusterError(
      controller.signal.aborted
        ? `Cluster ${cluster} did not respond within ${
            timeoutMs / 1000
          } seconds.`
        : `The connection to cluster ${cluster} through Backstage's Kubernetes plugin failed.`,
      { hostFailure: 'noResponse' },
    );
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', end);
    end();
  }
}

async function* chunksOf({ body }: Response): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  for await (const bytes of (body ?? []) as AsyncIterable<Uint8Array>) {
    yield decoder.decode(bytes, { stream: true });
  }
}

export async function readText(
  cluster: string,
  parts: AsyncIterable<string>,
): Promise<string> {
  let text = '';
  for await (const part of parts) {
    text = checkSize(cluster, text + part);
  }
  return text;
}

/**
 * Splits a stream into lines. Drops an unterminated last line, which was
 * truncated.
 */
export async function* lines(
  cluster: string,
  parts: AsyncIterable<string>,
): AsyncGenerator<string> {
  let rest = '';
  for await (const part of parts) {
    const found = part.split('\n');
    found[0] = checkSize(cluster, rest + found[0]);
    rest = found.pop() ?? '';
    yield* found.filter(Boolean);
  }
}

function checkSize(cluster: string, text: string): string {
  if (text.length > MAX_RESPONSE_MIB * 2 ** 20) {
    throw new ClusterError(
      `The response from cluster ${cluster} exceeds ${MAX_RESPONSE_MIB} MiB.`,
      { terminal: true },
    );
  }
  return text;
}

/**
 * Parses JSON, or returns the text if it is not JSON. Numbers that would lose precision
 * stay raw JSON, because a patch writes whole lists back and must not alter them.
 */
export function jsonOrText(text: string): unknown {
  const { rawJSON } = JSON as JSON & { rawJSON(literal: string): unknown };
  try {
    return parseExactJson(text, rawJSON);
  } catch {
    return text;
  }
}
