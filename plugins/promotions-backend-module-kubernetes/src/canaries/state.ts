import {
  Canary,
  describeCanary,
  hasCanaryDetails,
  ROLLOUT_ANALYZING,
  ROLLOUT_PAUSED,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ArgoCdFacts,
  unhealthyResources,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Application } from '../argocd/application';
import { markTraffic, SeenWorkload } from '../workloads/pods';
import type { ApplicationState } from '../argocd/state';
import type { RolloutRef } from './CanaryReader';

/** The Rollouts of an Application that is not healthy. */
export interface Rollouts {
  refs: RolloutRef[];
  /** When the Application's health last changed. */
  since?: string;
  /** Their states as inferred from the Application, for when they cannot be read. */
  inferred: Array<Pick<Canary, 'name' | 'state' | 'since' | 'message'>>;
}

/** The reasons that the state of the Rollouts explains better. */
const UNFINISHED = [ROLLOUT_PAUSED, 'Suspended', 'Progressing', 'Syncing'];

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

/** Adds the Rollouts to the state of their Application. Its status stays Argo CD's. */
export function withCanaries(
  state: ApplicationState,
  canaries: Canary[],
): ApplicationState {
  if (canaries.length === 0) {
    // The suspended resource is another one, such as a CronJob.
    return state.reason === ROLLOUT_PAUSED
      ? { ...state, reason: 'Suspended' }
      : state;
  }
  const isAnalyzing =
    UNFINISHED.includes(state.reason) &&
    canaries.some(it => it.state === 'analyzing') &&
    canaries.every(it => it.state !== 'progressing');
  const { health, ...diagnosis } = state.diagnosis ?? {};
  const details = canaries.filter(hasCanaryDetails).map(describeCanary);
  return {
    ...state,
    // Argo CD calls a running analysis Progressing, although all pods are ready.
    ...(isAnalyzing && { reason: ROLLOUT_ANALYZING }),
    provisional: false,
    workloads: state.workloads?.map(it => withTraffic(it, canaries)),
    description: [state.description, ...details].join(' '),
    diagnosis: { ...diagnosis, ...(!isAnalyzing && { health }), canaries },
  };
}

function withTraffic(workload: SeenWorkload, canaries: Canary[]): SeenWorkload {
  const { kind, name, pods } = workload;
  const canary = canaries.find(it => kind === 'Rollout' && it.name === name);
  return canary && pods
    ? {
        ...workload,
        pods: markTraffic(pods, canary),
      }
    : workload;
}
