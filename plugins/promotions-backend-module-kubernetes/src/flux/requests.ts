import { Link } from './chain';
import { ReconcileContext } from './context';
import { isReleasing } from './helmRelease';
import { FLUX_KINDS } from './objects';
import { Blocker } from './blockers';

const REQUESTED_AT = 'reconcile.fluxcd.io/requestedAt';
const RETRY_MS = 60_000;

/** The step's record of its requests, which these functions update. */
interface Requests {
  /** The object that the step waits for. */
  requested?: string;
  retriedAt?: string;
}

/** Requests a reconciliation once, and waits until Flux has handled it. */
export async function request(
  link: Link,
  context: ReconcileContext,
  requests: Requests,
): Promise<Blocker> {
  if (link.kind === 'ExternalArtifact') {
    // No controller handles requests for it.
    return undefined;
  }
  const { metadata, status } = link.object;
  const newest = metadata.annotations?.[REQUESTED_AT];
  if (requests.requested !== link.label || !newest) {
    // With `CancelHealthCheckOnNewRevision`, a request interrupts Helm.
    if (link.kind !== 'HelmRelease' || !isReleasing(link.object)) {
      await annotate(link, context, requests);
    }
    return { action: 'wait', message: '' };
  }
  // Sources are shared, so a newer request that replaced this one also counts.
  const handled = status?.lastHandledReconcileAt ?? '';
  return [tokenOf(context, requests), newest].includes(handled)
    ? undefined
    : { action: 'wait', message: '' };
}

/** Repeats the request, at most once a minute. */
export async function retry(
  link: Link,
  context: ReconcileContext,
  requests: Requests,
) {
  const now = context.now();
  const last = Date.parse(requests.retriedAt ?? context.startedAt);
  if (link.kind !== 'ExternalArtifact' && now.getTime() - last >= RETRY_MS) {
    requests.retriedAt = now.toISOString();
    await annotate(link, context, requests);
  }
}

async function annotate(
  { kind, label, object, cluster }: Link,
  context: ReconcileContext,
  requests: Requests,
) {
  await cluster.patch(FLUX_KINDS[kind], object.metadata.name, {
    metadata: { annotations: { [REQUESTED_AT]: tokenOf(context, requests) } },
  });
  requests.requested = label;
}

function tokenOf(context: ReconcileContext, { retriedAt }: Requests): string {
  return `${retriedAt ?? context.startedAt} ${context.idempotencyKey}`;
}
