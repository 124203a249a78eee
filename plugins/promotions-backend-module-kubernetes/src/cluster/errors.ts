import {
  StepContext,
  StepResult,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

export const CREDENTIALS_KEY = 'promotions.kubernetes.credentials';

/** What a cluster, or the way to it, has refused or failed to do. */
export class ClusterError extends Error {
  readonly name = 'ClusterError';
  /** Of HTTP; absent where nothing was answered. */
  readonly status?: number;
  /** As Kubernetes names it. `NotFound` is only said of objects. */
  readonly reason?: string;
  readonly terminal: boolean;

  constructor(
    message: string,
    facts: { status?: number; reason?: string; terminal?: boolean } = {},
  ) {
    super(message);
    this.status = facts.status;
    this.reason = facts.reason;
    this.terminal = facts.terminal ?? false;
  }
}

/** For `catch`: what Kubernetes refuses for this reason is no error. */
export function unless(reason: string) {
  return (error: unknown): undefined => {
    if (error instanceof ClusterError && error.reason === reason) {
      return undefined;
    }
    throw error;
  };
}

const short = z.string().transform(text => text.slice(0, 1000));
const ofKubernetes = z.object({
  kind: z.literal('Status'),
  message: short.default(''),
  reason: z.string().optional(),
  details: z.object({ name: z.string().optional() }).optional(),
});
const ofBackstage = z.object({ error: z.object({ message: short }) });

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
    `Promotions has no credential for the cluster ${cluster}, and its authProvider \`${provider}\` needs a signed-in user. Ask an administrator to add a token for the cluster to \`${CREDENTIALS_KEY}\`. For read-only access, the authProvider \`${CLIENT_SIDE_PROVIDERS[provider]}\` also works.`,
    { terminal: true },
  );
}

/** Below 500, what may be different the next time. */
const PASSING = new Set([408, 409, 410, 429]);

/**
 * Tells who has refused, and whether it can help to try again.
 *
 * @param answer - `body` as JSON if it is that; `about`: the kind that was asked for
 */
export function refusalOf(
  cluster: string,
  answer: {
    status: number;
    body: unknown;
    about: string;
    /** The request carried the token of Promotions, not the shared credential. */
    ownCredential?: boolean;
  },
): ClusterError {
  const { status, body, about, ownCredential } = answer;
  const facts = { status, terminal: status < 500 && !PASSING.has(status) };
  const proxy = ofBackstage.safeParse(body).data?.error.message;
  if (proxy !== undefined) {
    return proxyRefusal(cluster, proxy, facts);
  }
  const said = ofKubernetes.safeParse(body).data;
  // A gateway in front of the cluster may reject a token with a plain 403.
  if (ownCredential && (status === 401 || (status === 403 && !said))) {
    return new ClusterError(
      `The cluster ${cluster} rejected the token of Promotions (HTTP ${status}). Ask an administrator to renew it in \`${CREDENTIALS_KEY}\`.`,
      facts,
    );
  }
  if (status === 401) {
    return new ClusterError(
      `The cluster ${cluster} does not accept the credentials of Backstage. Ask an administrator to renew them in the Kubernetes plugin.`,
      facts,
    );
  }
  if (status === 404 && !said?.details?.name) {
    return new ClusterError(
      body === ''
        ? `The cluster ${cluster} cannot be reached without Backstage's Kubernetes plugin. Ask an administrator to install and configure @backstage/plugin-kubernetes-backend.`
        : `The cluster ${cluster} does not know ${about}. Install what brings them, or check the address of the cluster.`,
      facts,
    );
  }
  if (!said) {
    return notKubernetes(cluster, status);
  }
  const fix = ownCredential
    ? `grant this to the account whose token is in \`${CREDENTIALS_KEY}\``
    : `give Promotions its own account with this right, in \`${CREDENTIALS_KEY}\``;
  const advice = /cannot \w+ resource/.test(said.message)
    ? ` Ask an administrator to ${fix}.`
    : '';
  return new ClusterError(
    `The cluster ${cluster} says: ${said.message.replace(/\.$/, '')}.${advice}`,
    {
      status,
      reason: said.reason,
      terminal: facts.terminal && !said.message.includes('exceeded quota'),
    },
  );
}

function proxyRefusal(
  cluster: string,
  message: string,
  facts: { status: number; terminal: boolean },
): ClusterError {
  // Seen if the cached provider is outdated, or a custom one wraps a built-in one.
  const [, provider = ''] =
    /token not found under (?:auth\.)?(\w+)/.exec(message) ?? [];
  if (isClientSideProvider(provider)) {
    return credentialRequired(cluster, provider);
  }
  return new ClusterError(
    facts.status === 404
      ? `Backstage's Kubernetes plugin has no cluster ${cluster}. Correct the name, or ask an administrator to add it.`
      : `Backstage's Kubernetes plugin cannot reach the cluster ${cluster}: ${message}.`,
    facts,
  );
}

/** What was answered is left out: nobody knows what it holds. */
export function notKubernetes(cluster: string, status: number): ClusterError {
  return new ClusterError(
    `The answer of the cluster ${cluster} (status ${status}) is not from Kubernetes. Check its address, and proxies on the way.`,
    { status },
  );
}

/** A cluster that is away makes a step wait, until its timeout. */
export async function patiently<T>(
  context: Pick<StepContext<unknown>, 'lastOutput'>,
  work: () => Promise<StepResult<T>>,
): Promise<StepResult<T>> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof ClusterError)) {
      throw error;
    }
    // Credentials that have worked may be in rotation, or the server is starting.
    const mayReturn =
      context.lastOutput && (error.status === 401 || error.status === 403);
    if (error.terminal && !mayReturn) {
      throw error;
    }
    return {
      status: 'Running',
      message: `${error.message} Trying again.`,
      output: context.lastOutput as T | undefined,
      retryAfterMs: error.status === 409 ? 1000 : 10_000,
    };
  }
}
