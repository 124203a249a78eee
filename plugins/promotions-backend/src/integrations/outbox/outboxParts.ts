import { setTimeout as sleep } from 'node:timers/promises';
import { OutboxEntry, Store } from '../../database/Store';
import { OutboxMessage } from '../../database/types/outboxMessages';

/** A failed delivery attempt. */
export interface Failure {
  /** Set if the entry is not retried. */
  givenUp?: boolean;
  delayMs: number;
}

/** The lease on a batch of entries. */
export class Claim {
  readonly #startedAt = performance.now();

  constructor(private readonly leaseMs: number) {}

  /** Expires after half of the lease, leaving the rest for sends in flight. */
  isExpired(): boolean {
    return performance.now() - this.#startedAt > this.leaseMs / 2;
  }
}

const BATCH_DELAY_MS = 10;

/** Deletes sent entries from the outbox in batches. */
export class Settlements {
  #ids: string[] = [];
  #next?: Promise<void>;

  constructor(private readonly store: Pick<Store, 'settleOutbox'>) {}

  /** Resolves once the entries are deleted. */
  async add(ids: string[]): Promise<void> {
    if (ids.length > 0) {
      this.#ids.push(...ids);
      this.#next ??= this.#flush();
      await this.#next;
    }
  }

  async #flush() {
    await sleep(BATCH_DELAY_MS);
    this.#next = undefined;
    await this.store.settleOutbox(this.#ids.splice(0));
  }
}

export function idsOf(entries: OutboxEntry[]): string[] {
  return entries.map(({ id }) => id);
}

export function toOutboxMessage({ id, entry }: OutboxEntry): OutboxMessage {
  if (!entry) {
    throw new Error(`Outbox entry ${id} has no message.`);
  }
  return entry;
}
