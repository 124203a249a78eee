import { WorkRef } from '../../database/Store';

/** A worker's lease on a promotion or task, with its fencing token. */
export interface LeaseRef {
  ref: WorkRef;
  fence: number;
}

/**
 * Leases by step context. They are not part of the context, because only code
 * that writes to the store needs the fence, and the steps of modules never do.
 */
const leaseRefs = new WeakMap<object, LeaseRef>();

/** Associates a step context with the lease of its work. */
export function setLeaseRef(
  context: object,
  holder: LeaseRef | undefined,
): void {
  if (holder) {
    leaseRefs.set(context, holder);
  }
}

/**
 * Returns the lease for a step context, or undefined if no worker runs the
 * step.
 */
export function leaseRefOf(context: object): LeaseRef | undefined {
  return leaseRefs.get(context);
}
