import { EngineHealth } from '@promotions/backstage-plugin-promotions-common';
import { Store } from '../../database/Store';

/** Milliseconds; what waits for longer is a sign that the engine does not keep up. */
const BEHIND_MS = 60_000;

/**
 * How far the engine is behind: numbers alone, which say nothing of what waits.
 * It is `down` where the database does not answer.
 *
 * @param askedSenders - names of senders whose controllers are asked
 */
export async function readHealth(
  store: Pick<Store, 'readLag' | 'readAsked'>,
  now: Date,
  behindAfterMs: number = BEHIND_MS,
  askedSenders: string[] = [],
): Promise<EngineHealth> {
  const at = now.toISOString();
  let lag: Awaited<ReturnType<Store['readLag']>>;
  let failing: Map<string, number>;
  try {
    lag = await store.readLag(now);
    failing = await unaskedFor(store, askedSenders, now);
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
    ...(askedSenders.length > 0 && {
      asked: { senders: askedSenders.length, failing: failing.size },
    }),
  };
}

/**
 * Those of them whose controllers cannot be asked, with the milliseconds for
 * which it has been so.
 */
export async function unaskedFor(
  store: Pick<Store, 'readAsked'>,
  names: string[],
  now: Date,
): Promise<Map<string, number>> {
  const all = names.length > 0 ? await store.readAsked() : [];
  return new Map(
    all
      .filter(
        ({ sender, error }) => error !== undefined && names.includes(sender),
      )
      .map(({ sender, since }) => [sender, now.getTime() - Date.parse(since)]),
  );
}
