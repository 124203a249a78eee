import {
  StepContext,
  StepResult,
} from '@promotions/backstage-plugin-promotions-node';
import {
  HostFailure,
  hostFailureOfStatus,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';

export const CREDENTIALS_KEY = 'promotions.kubernetes.credentials';

/** The `reason` of an error for a cluster that Backstage does not list. */
export const UNKNOWN_CLUSTER = 'UnknownCluster';

/** The `reason` of an error for an object whose annotations do not name the stage. */
export const UNASSIGNED = 'Unassigned';

const NOT_SERVED = 'NotServed';

/** A failed request to a cluster or to the proxy. */
export class ClusterError extends Error {
  readonly name = 'ClusterError';
  /** HTTP status; absent if there was no response. */
  readonly status?: number;
  /**
   * The Kubernetes status reason. `NotFound` is set only for a missing object.
   */
  readonly reason?: string;
  readonly terminal: boolean;
  readonly hostFailure?: HostFailure;

  constructor(
    message: string,
    details: {
      status?: number;
      reason?: string;
      terminal?: boolean;
      hostFailure?: HostFailure;
    } = {},
  ) {
    super(message);
    this.status = details.status;
    this.reason = details.reason;
    this.terminal = details.terminal ?? false;
    this.hostFailure =
      details.hostFailure ?? hostFailureOfStatus(details.status ?? 0, true);
  }
}

/** Whether a cluster denies a resource type to the account, or does not have it. */
export function isRefusal(error: unknown): error is ClusterError {
  return (
    error instanceof ClusterError &&
    (error.status === 403 || error.reason === NOT_SERVED)
  );
}

/** The name of a cluster in an outage. */
export function clusterName({ cluster }: { cluster: string }): string {
  return `Cluster ${cluster}`;
}

/** Returns a `catch` handler that ignores errors with this reason. */
export function ignoreReason(reason: string) {
  return (error: unknown): undefined => {
    if (error instanceof ClusterError && error.reason === reason) {
      return undefined;
    }
    throw error;
  };
}

const truncatedText = z.string().transform(text => text.slice(0, 1000));
const kubernetesStatusSchema = z.object({
  kind: z.literal('Status'),
  message: truncatedText.default(''),
  reason: z.string().optional(),
  details: z.object({ name: z.string().optional() }).optional(),
});
const backstageErrorSchema = z.object({
  error: z.object({ message: truncatedText }),
});

/** Providers that need a signed-in user, each with its server-side counterpart. */
const CLIENT_SIDE_PROVIDERS = {
  aks: 'azure',
  google: 'googleServiceAccount',
  oidc: 'serviceAccount',
};
type ClientSideProvider = keyof typeof CLIENT_SIDE_PROVIDERS;

export function isClientSideProvider(name: string): name is ClientSideProvider {
  return Object.hasOwn(CLIENT_SIDE_PROVIDERS, name);
}

export function credentialRequired(
  cluster: string,
  provider: ClientSideProvider,
): ClusterError {
  return new ClusterError(
    `No credential for cluster ${cluster}, and its authProvider \`${provider}\` requires a signed-in user. Ask an administrator to add a token for the cluster to \`${CREDENTIALS_KEY}\`. For read-only access, the authProvider \`${CLIENT_SIDE_PROVIDERS[provider]}\` also works${provider === 'oidc' ? ', unless the cluster comes from the catalog' : ''}.`,
    { terminal: true },
  );
}

/** Retryable status codes below 500. */
const RETRYABLE_STATUSES = new Set([408, 409, 410, 429]);

/**
 * Converts an error response to a `ClusterError` that names its source and
 * whether it is retryable.
 *
 * @param response - `body` is parsed if it is JSON; `about` is the requested
 * resource type
 */
export function toClusterError(
  cluster: string,
  response: {
    status: number;
    body: unknown;
    about: string;
    /** The request carried the token of Promotions, not the shared credential. */
    ownCredential?: boolean;
  },
): ClusterError {
  const { status, body, about, ownCredential } = response;
  const details = {
    status,
    terminal: status < 500 && !RETRYABLE_STATUSES.has(status),
  };
  const proxy = backstageErrorSchema.safeParse(body).data?.error.message;
  if (proxy !== undefined) {
    return toProxyError(cluster, proxy, details);
  }
  const kubeStatus = kubernetesStatusSchema.safeParse(body).data;
  // A gateway in front of the cluster may reject a token with a plain 403.
  if (ownCredential && (status === 401 || (status === 403 && !kubeStatus))) {
    return new ClusterError(
      `Cluster ${cluster} rejected the token of Promotions (HTTP ${status}). Ask an administrator to renew it in \`${CREDENTIALS_KEY}\`.`,
      { ...details, hostFailure: 'credentialsRejected' },
    );
  }
  if (status === 401) {
    return new ClusterError(
      `Cluster ${cluster} rejected Backstage's credentials. Ask an administrator to renew them in the Kubernetes plugin.`,
      details,
    );
  }
  if (status === 404 && !kubeStatus?.details?.name) {
    return new ClusterError(
      body === ''
        ? `Cluster ${cluster} is not configured in Backstage. Ask an administrator to add it to \`kubernetes.clusterLocatorMethods\`, the configuration of @backstage/plugin-kubernetes-backend.`
        : `Cluster ${cluster} does not serve ${about}. Install the controller that provides them, or check the cluster URL.`,
      // Any other 404 may come from an ingress in front of the cluster.
      {
        ...details,
        reason: about === 'clusters' ? UNKNOWN_CLUSTER : NOT_SERVED,
      },
    );
  }
  if (!kubeStatus) {
    return notKubernetes(cluster, status);
  }
  const fix = ownCredential
    ? `grant this to the account whose token is in \`${CREDENTIALS_KEY}\``
    : `give Promotions its own account with this permission, in \`${CREDENTIALS_KEY}\``;
  const advice = /cannot \w+ resource/.test(kubeStatus.message)
    ? ` Ask an administrator to ${fix}.`
    : '';
  return new ClusterError(
    `Cluster ${cluster} reported: ${kubeStatus.message.replace(
      /\.$/,
      '',
    )}.${advice}`,
    {
      status,
      reason: kubeStatus.reason,
      terminal:
        details.terminal && !kubeStatus.message.includes('exceeded quota'),
    },
  );
}

function toProxyError(
  cluster: string,
  message: string,
  details: { status: number; terminal: boolean },
): ClusterError {
  // Seen if the cached provider is outdated, or a custom one wraps a built-in one.
  const [, provider = ''] =
    /token not found under (?:auth\.)?(\w+)/.exec(message) ?? [];
  if (isClientSideProvider(provider)) {
    return credentialRequired(cluster, provider);
  }
  return new ClusterError(
    details.status === 404
      ? `Cluster ${cluster} not found in Backstage's Kubernetes plugin. Correct the name, or ask an administrator to add it.`
      : `Backstage's Kubernetes plugin cannot reach cluster ${cluster}: ${message}.`,
    details.status === 404 ? { ...details, reason: UNKNOWN_CLUSTER } : details,
  );
}

/** Omits the response body, which could contain anything. */
export function notKubernetes(cluster: string, status: number): ClusterError {
  return new ClusterError(
    `The response from cluster ${cluster} (HTTP ${status}) is not from Kubernetes. Check the cluster URL and any proxies.`,
    { status },
  );
}

/**
 * Keeps a step running until its timeout while the cluster is unavailable.
 *
 * @param outputInOutage - Optional. Defaults to the last output.
 */
export async function retryWhileUnavailable<T>(
  context: Pick<StepContext<unknown>, 'lastOutput'>,
  work: () => Promise<StepResult<T>>,
  outputInOutage = context.lastOutput as T | undefined,
): Promise<StepResult<T>> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof ClusterError)) {
      throw error;
    }
    // Credentials that worked before may be rotating, or the server may be
    // starting.
    const mayRecover =
      context.lastOutput && (error.status === 401 || error.status === 403);
    if (error.terminal && !mayRecover) {
      throw error;
    }
    return {
      status: 'Running',
      message: `${error.message} Retrying.`,
      output: outputInOutage,
      retryAfterMs: error.status === 409 ? 1000 : 10_000,
    };
  }
}
