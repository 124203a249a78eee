/** What is remembered of a subscription between two looks. */
export interface SubscriptionState {
  pipelineId: string;
  origin: string;
  index: number;
  cursor?: unknown;
  /** What the last look that found any has found, the newest first. */
  artifacts: unknown;
  checkedAt?: string;
  error?: string;
  /** Why nothing counts of what is there. */
  message?: string;
}
