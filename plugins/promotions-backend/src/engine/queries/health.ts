import { EngineHealth } from '@promotions/backstage-plugin-promotions-common';
import { Store } from '../../database/Store';

/** Default queue lag above which the engine is reported as `behind`. */
const BEHIND_MS = 60_000;

/**
 * Reports the engine's queue lag, as counts and durations that reveal nothing
 * about pipelines. The status is `down` if the database is unavailable.
 *
 * @param polledSenders - names of the senders whose controllers are polled
 */
export async function readHealth(
  store: Pick<Store, 'readLag' | 'readSenderPolls'>,
  now: Date,
  behindAfterMs: number = BEHIND_MS,
  polledSenders: string[] = [],
): Promise<EngineHealth> {
  const at = now.toISOString();
  let lag: Awaited<ReturnType<Store['readLag']>>;
  let failing: Map<string, number>;
  try {
    lag = await store.readLag(now);
    failing = await failingSenders(store, polledSenders, now);
  } catch {
    return { status: 'down', at, queues: [] };
  }
  const queue = (
    name: EngineHealth['queues'][number]['name'],
    waiting: number,
    oldest: string | undefined,
  ) => ({
    name,
    waiting,
    lagMs: oldest ? Math.max(0, now.getTime() - Date.parse(oldest)) : 0,
  });
  const queues = [
    queue('passes', lag.duePipelines, lag.oldestDueAt),
    queue('work', lag.claimableWork, lag.oldestClaimableAt),
    queue('outbox', lag.outbox, lag.oldestOutboxAt),
    queue('events', lag.pendingEvents, lag.oldestEventAt),
  ];
  const isBehind = queues.some(({ lagMs }) => lagMs > behindAfterMs);
  return {
    status: isBehind ? 'behind' : 'ok',
    at,
    queues,
    ...(lag.failingPipelines > 0 && { failingPipelines: lag.failingPipelines }),
    ...(polledSenders.length > 0 && {
      asked: { senders: polledSenders.length, failing: failing.size },
    }),
  };
}

/**
 * Returns the given senders whose controllers cannot be polled, mapped to how
 * long they have been failing, in milliseconds.
 */
export async function failingSenders(
  store: Pick<Store, 'readSenderPolls'>,
  names: string[],
  now: Date,
): Promise<Map<string, number>> {
  const all = names.length > 0 ? await store.readSenderPolls() : [];
  return new Map(
    all
      .filter(
        ({ sender, error }) => error !== undefined && names.includes(sender),
      )
      .map(({ sender, since }) => [sender, now.getTime() - Date.parse(since)]),
  );
}
