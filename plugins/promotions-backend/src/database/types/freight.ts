/** The state of a subscription between polls. */
export interface SubscriptionState {
  pipelineId: string;
  origin: string;
  index: number;
  cursor?: unknown;
  /** The artifacts from the last poll that found any, newest first. */
  artifacts: unknown;
  checkedAt?: string;
  error?: string;
  /** Explains why none of the available versions match. */
  message?: string;
}
