import {
  Canary,
  ROLLOUT_PAUSED,
  describeCanary,
  hasCanaryDetails,
  ROLLOUT_ANALYZING,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ApplicationState } from '../argocd/state';
import { markTraffic, SeenWorkload } from '../workloads/pods';

/** The reasons that the state of the Rollouts explains better. */
const UNFINISHED = [ROLLOUT_PAUSED, 'Suspended', 'Progressing', 'Syncing'];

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
