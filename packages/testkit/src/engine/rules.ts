import { Freeze, Policy } from '@promotions/backstage-plugin-promotions-common';
import { PeopleDirectory } from '@promotions/backstage-plugin-promotions-common/internal';
import { RulesAccess } from '@promotions/backstage-plugin-promotions-backend/internal';

const DAY = 86_400_000;

/** A configured policy for all stages, without gates by default. */
export function aPolicy(name: string, options: Partial<Policy> = {}): Policy {
  return {
    id: `config:${name}`,
    name,
    stages: ['*'],
    labels: {},
    gates: [],
    source: 'configuration',
    position: 0,
    ...options,
  };
}

/** A configured freeze of all stages, without an end by default. */
export function aFreeze(name: string, options: Partial<Freeze> = {}): Freeze {
  return {
    id: `config:${name}`,
    name,
    reason: 'Nobody is here.',
    stages: ['*'],
    labels: {},
    windows: [{}],
    source: 'configuration',
    ...options,
  };
}

export interface RulesOptions {
  /** Stages that a policy named `ours` promotes to automatically. */
  automatic?: string[];
  policies?: Policy[];
  freezes?: Freeze[];
  people?: Partial<PeopleDirectory>;
  /** Without it, no release is reported as stalled or unhealthy. */
  releases?: RulesAccess['configured']['releases'];
}

/** Stands in for the app configuration and the catalog's users and groups. */
export function createRules(
  options: RulesOptions,
): Pick<RulesAccess, 'configured' | 'people'> {
  const { automatic = [], policies = [], freezes = [], people } = options;
  return {
    configured: {
      policies: [
        ...policies,
        ...(automatic.length > 0
          ? [aPolicy('ours', { stages: automatic, autoPromotion: true })]
          : []),
      ],
      freezes,
      releases: options.releases,
      overrides: { maxDurationMs: 7 * DAY },
    },
    people: {
      findUnknown: async () => [],
      directoryFor: async () => ({
        owners: [],
        members: {},
        unknownUsers: [],
        ...people,
      }),
    },
  };
}
