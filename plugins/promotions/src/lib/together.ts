import {
  Decision,
  memberDecisions,
} from '@promotions/backstage-plugin-promotions-common';

/** Ids of what goes with the freight, if the decision is about a set that has it. */
export function companionsIn(
  decision: Decision | undefined,
  freight: string,
): string[] | undefined {
  const ids =
    decision?.with && memberDecisions(decision).map(own => own.freight);
  return ids?.includes(freight) ? ids.filter(id => id !== freight) : undefined;
}
