import {
  StepContext,
  StepResult,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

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

/** Below 500, what may be different the next time. */
const PASSING = new Set([408, 409, 410, 429]);

/**
 * Tells who has refused, and whether it can help to try again.
 *
 * @param answer - `body` as JSON if it is that; `about`: the kind that was asked for
 */
export function refusalOf(
  cluster: string,
  answer: { status: number; body: unknown; about: string },
): ClusterError {
  const { status, body, about } = answer;
  const facts = { status, terminal: status < 500 && !PASSING.has(status) };
  const proxy = ofBackstage.safeParse(body).data?.error.message;
  if (proxy !== undefined) {
    return new ClusterError(proxyRefusal(cluster, status, proxy), facts);
  }
  const said = ofKubernetes.safeParse(body).data;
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
  const advice = /cannot \w+ resource/.test(said.message)
    ? " Ask an administrator to add this to Backstage's role in the cluster."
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

function proxyRefusal(cluster: string, status: number, message: string) {
  if (status === 404) {
    return `Backstage's Kubernetes plugin has no cluster ${cluster}. Correct the name, or ask an administrator to add it.`;
  }
  const advice = /Auth token not found/i.test(message)
    ? ' Promotions needs an `authProvider` that works without a user.'
    : '';
  return `Backstage's Kubernetes plugin cannot reach the cluster ${cluster}: ${message}.${advice}`;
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
