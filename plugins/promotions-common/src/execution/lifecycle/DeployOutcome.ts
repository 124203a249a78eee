import { TaskState } from '../../model';

export interface DeployOutcome {
  state: TaskState;
  /** Describes the progress, failure or success. */
  message: string;
  /** ISO 8601 time at which the last awaited event happened. */
  since: string;
}
