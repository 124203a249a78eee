import { StepRecord } from './promotion';

/** Reason of a condition while a closed sync window blocks a deployment. */
export const SYNC_WINDOW_CLOSED = 'SyncWindowClosed';

/** Reason of a condition while a rollout is paused. */
export const SUSPENDED = 'Suspended';

/** Returns the expected wait that the reason of a condition stands for. */
export function expectedWaitOf(reason?: string): StepRecord['waitingFor'] {
  if (reason === SYNC_WINDOW_CLOSED) {
    return 'window';
  }
  return reason === SUSPENDED ? 'person' : undefined;
}
