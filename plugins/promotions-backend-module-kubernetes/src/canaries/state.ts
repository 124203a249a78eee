import {
  Canary,
  ROLLOUT_PAUSED,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ArgoCdFacts,
  unhealthyResources,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Application } from '../argocd/application';
import type { RolloutRef } from './CanaryReader';

/** The Rollouts of an Application that is not healthy. */
export interface Rollouts {
  refs: RolloutRef[];
  /** When the Application's health last changed. */
  since?: string;
  /** Their states as inferred from the Application, for when they cannot be read. */
  inferred: Array<Pick<Canary, 'name' | 'state' | 'since' | 'message'>>;
}

export function listRollouts({ status }: Application): RolloutRef[] {
  const { resources = [] } = status ?? {};
  const hasUnsyncedDeployment = resources.some(
    it => it.kind === 'Deployment' && it.status === 'OutOfSync',
  );
  return resources
    .filter(it => it.group === 'argoproj.io' && it.kind === 'Rollout')
    .map(({ group, version, kind, namespace, name, status: sync }) => ({
      group,
      version,
      kind,
      namespace,
      name,
      isOutOfSync: sync === 'OutOfSync',
      hasUnsyncedDeployment,
    }));
}

export function findRollouts(
  application: Application,
  facts: ArgoCdFacts,
  reason: string,
): Rollouts | undefined {
  const refs = listRollouts(application);
  if (refs.length === 0 || facts.health === 'Healthy') {
    return undefined;
  }
  const since = facts.healthSince ?? undefined;
  const isDegraded = facts.health === 'Degraded';
  if (!isDegraded && reason !== ROLLOUT_PAUSED) {
    return { refs, since, inferred: [] };
  }
  const shared = {
    state: isDegraded ? ('degraded' as const) : ('suspended' as const),
    since,
  };
  const named = unhealthyResources(facts);
  const inferred = named
    .filter(({ kind }) => kind === 'Rollout')
    .map(({ name }) => ({ ...shared, name }));
  return { refs, since, inferred: named.length > 0 ? inferred : [shared] };
}
