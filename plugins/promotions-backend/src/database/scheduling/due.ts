import { Knex } from 'knex';
import { WakeRef } from '../types';

/** Due work per transaction, in the order in which it was marked. */
const marked = new WeakMap<Knex, Map<string, WakeRef>>();

/**
 * Marks work to be queued at the end of the transaction. Outside a transaction
 * this does nothing, and polling finds the work.
 */
export function markDue(tx: Knex, work: readonly WakeRef[]): void {
  if (work.length === 0 || !tx.isTransaction) {
    return;
  }
  const due = marked.get(tx) ?? new Map<string, WakeRef>();
  marked.set(tx, due);
  for (const { kind, id } of work) {
    due.set(`${kind} ${id}`, { kind, id });
  }
}

/** Returns and clears the work that the transaction has marked as due. */
export function takeDue(tx: Knex): WakeRef[] {
  const due = [...(marked.get(tx)?.values() ?? [])];
  marked.delete(tx);
  return due;
}
