import type { Decision } from '../model';

/** Splits a joint decision into one decision per freight. */
export function memberDecisions({
  with: others = [],
  ...own
}: Decision): Decision[] {
  return [own, ...others];
}
