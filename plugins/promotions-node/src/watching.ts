import { WatchedCondition } from './sources';

/** The part of a watched condition that is not in the stable API. */
export interface WatchHandle extends WatchedCondition {
  /**
   * Called for each object that a probe reads.
   *
   * @param isLive - whether `changed` will report its next change, and the loss
   * of the watch
   */
  onRead?(isLive: boolean): void;
  /**
   * Whether the watch can ignore a change in which only the deployed commit
   * differs. True if the images alone identify the stage's version.
   */
  ignoresCommits?(): boolean;
}

/** The part of a step context that lets a watch end the step's wait. */
export interface WakeContext {
  /** Runs the waiting step again now. May be called later; never rejects. */
  wake?(): Promise<void>;
}

/**
 * The part of the extension point that reports a module's watch streams in the
 * plugin's health status. Not in the stable API.
 */
export interface StreamRegistry {
  addStreamMonitor(monitor: StreamMonitor): void;
}

export interface StreamMonitor {
  /** Counts the hosts whose streams are cut repeatedly. */
  countCutStreams(): number;
}
