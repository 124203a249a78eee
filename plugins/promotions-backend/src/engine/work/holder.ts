import { WorkRef } from '../../database/Store';

/** A worker's lease on a promotion or task, with its fencing token. */
export interface Holder {
  ref: WorkRef;
  fence: number;
}

/**
 * Leases by step context. They are not part of the context, because only code
 * that writes to the store needs the fence, and the steps of modules never do.
 */
const holders = new WeakMap<object, Holder>();

/** Associates a step context with the lease of its work. */
export function setHolder(context: object, holder: Holder | undefined): void {
  if (holder) {
    holders.set(context, holder);
  }
}

/**
 * Returns the lease for a step context, or undefined if no worker runs the
 * step.
 */
export function holderOf(context: object): Holder | undefined {
  return holders.get(context);
}
