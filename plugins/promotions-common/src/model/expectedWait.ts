import { StepRecord } from './promotion';

/** Reason of a condition, of any status, while a sync window blocks a deployment. */
export const SYNC_WINDOW_CLOSED = 'SyncWindowClosed';

/** Reason of a condition while an Argo Rollout is paused. */
export const ROLLOUT_PAUSED = 'RolloutPaused';

/** Reason of a condition while an Argo Rollout only waits for its analysis. */
export const ROLLOUT_ANALYZING = 'RolloutAnalyzing';

/** Returns the expected wait that the reason of a condition stands for. */
export function expectedWaitOf(reason?: string): StepRecord['waitingFor'] {
  if (reason === SYNC_WINDOW_CLOSED) {
    return 'window';
  }
  if (reason === ROLLOUT_ANALYZING) {
    return 'time';
  }
  return reason === ROLLOUT_PAUSED ? 'person' : undefined;
}
