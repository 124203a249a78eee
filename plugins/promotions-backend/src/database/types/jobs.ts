/** A job that a replica is running, or ran last. */
export interface RunningJob {
  job: string;
  /** Heartbeat. Changes every few seconds, and once more when the run ends. */
  beat: string;
}
