import { createHash, randomUUID } from 'node:crypto';
import { Knex } from 'knex';
import { WorkRef } from '../../database/Store';

/** A message between replicas. */
export interface Message {
  /** A new due time. */
  at?: string;
  /** Requests a scan, because too much work became due to list it. */
  look?: true;
  /** Jobs may be available. */
  pull?: true;
  /** Work that was woken and may be running. */
  woken?: WorkRef[];
}

/** Messages to the other replicas of the same queue, through NOTIFY. */
export class Broadcast {
  readonly channel: string;
  readonly #from = randomUUID();

  constructor(private readonly options: { knex: Knex; schema: string }) {
    // Channel names are database-wide and limited in length.
    const hash = createHash('sha256').update(options.schema).digest('hex');
    this.channel = `promotions_${hash.slice(0, 24)}`;
  }

  /** In a transaction, the message is sent on commit. */
  async send(message: Message, knex: Knex = this.options.knex): Promise<void> {
    await knex.raw('select pg_notify(?, ?)', [
      this.channel,
      JSON.stringify({ from: this.#from, ...message }),
    ]);
  }

  /** Returns undefined for this replica's own messages and for invalid ones. */
  read(payload: string): Message | undefined {
    try {
      const { from, ...message } = JSON.parse(payload);
      return from === this.#from ? undefined : message;
    } catch {
      return undefined;
    }
  }
}
