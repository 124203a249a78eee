import { memberDecisions } from '@promotions/backstage-plugin-promotions-common/pages';
import {
  Clearing,
  Decision,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';

/** The requirements that one user bypassed for the same reason. */
export interface ReleaseOverride {
  requirements: Requirement[];
  by: string;
  reason?: string;
}

/** Returns the overrides and clearings that a promotion's decision used. */
export function releaseOverrides(decision: Decision): ReleaseOverride[] {
  const groups = new Map<string, ReleaseOverride>();
  for (const requirement of memberDecisions(decision).flatMap(
    ({ requirements }) => requirements,
  )) {
    const source =
      requirement.override ??
      (requirement.details?.clearing as Clearing | undefined);
    if (source) {
      const { by, reason } = source;
      const key = JSON.stringify([by, reason]);
      const group = groups.get(key) ?? { requirements: [], by, reason };
      // The members of a set repeat the requirements.
      if (!group.requirements.some(({ id }) => id === requirement.id)) {
        group.requirements.push(requirement);
      }
      groups.set(key, group);
    }
  }
  return [...groups.values()];
}
