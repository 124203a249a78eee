/** A job that a replica runs, or has run last. */
export interface RunningJob {
  job: string;
  /** Another one every few seconds, and a last one at the end of the run. */
  beat: string;
}

/** Which jobs of the scheduler are running. */
export interface JobStore {
  noteRunning(running: RunningJob): Promise<void>;
  listRunning(): Promise<RunningJob[]>;
  /** @returns whether it was running with that beat; of several, one is told so */
  forgetRunning(running: RunningJob): Promise<boolean>;
}
