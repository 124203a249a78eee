import { z } from 'zod';
import { Application, Initiated } from './application';
import { SyncContext } from './context';

/** The entry of an operation's `info` that names the step, if `initiatedBy` is an account of the API. */
export const INITIATOR_INFO = 'Promotion step';

/** Identifies a sync in the history, whose entries have no `info`. */
export const receiptSchema = z.object({
  account: z.string(),
  /** ID of the last entry before the sync. */
  afterId: z.number(),
});

type Receipt = z.output<typeof receiptSchema>;

export function initiator({ idempotencyKey }: SyncContext): string {
  return `promotions/${idempotencyKey}`;
}

export function isOwn(operation: Initiated | undefined, context: SyncContext) {
  return findInitiator(operation) === initiator(context);
}

/** Returns the ID of the promotion whose step requested the operation, if any. */
export function findPromotion(operation: Initiated | undefined) {
  return /^promotions\/([^/]+)\//.exec(findInitiator(operation) ?? '')?.[1];
}

/** Returns a receipt if the step has requested the current operation as an account. */
export function findReceipt(
  { operation, status }: Application,
  context: SyncContext,
): Receipt | undefined {
  const account = operation?.initiatedBy?.username;
  const last = status?.history?.at(-1);
  return account && account !== initiator(context) && isOwn(operation, context)
    ? { account, afterId: last ? (last.id ?? 0) : -1 }
    : undefined;
}

export function findOwnHistoryEntry(poll: {
  application: Application;
  context: SyncContext;
  attempt: { receipt?: Receipt };
}) {
  const { receipt } = poll.attempt;
  return poll.application.status?.history?.find(
    entry =>
      isOwn(entry, poll.context) ||
      (receipt &&
        entry.initiatedBy?.username === receipt.account &&
        (entry.id ?? 0) === receipt.afterId + 1),
  );
}

function findInitiator({ info, initiatedBy }: Initiated = {}) {
  return (
    info?.find(it => it.name === INITIATOR_INFO)?.value ?? initiatedBy?.username
  );
}
