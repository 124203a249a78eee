/** A job that a replica runs, or has run last. */
export interface RunningJob {
  job: string;
  /** Another one every few seconds, and a last one at the end of the run. */
  beat: string;
}
