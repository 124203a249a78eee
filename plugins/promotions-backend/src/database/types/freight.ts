import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import { Exclusion } from '@promotions/backstage-plugin-promotions-node';

/** An artifact that a subscription has returned. */
export interface TrackedArtifact {
  artifact: Artifact;
  /** The reason, while the source no longer offers it. */
  withdrawn?: string;
  /** Whether its reference no longer resolves. */
  missing?: boolean;
}

/** The state of a subscription between polls. */
export interface SubscriptionState {
  pipelineId: string;
  origin: string;
  index: number;
  /** Without it, the state belongs to the subscription at its index. */
  definition?: { uses: string; configHash: string };
  cursor?: unknown;
  /** The artifacts from the last poll that found any, newest first. */
  artifacts: unknown;
  checkedAt?: string;
  error?: string;
  /** With an error: when the polls began to fail. Set by `savePolls`. */
  failingSince?: string;
  /** With an error: the registry or git host, if all of it is affected. */
  outage?: string;
  /** Explains why none of the available versions match. */
  message?: string;
  /** Oldest first. */
  tracked?: TrackedArtifact[];
  excluded?: Array<Required<Exclusion>>;
  /**
   * The origin's criteria at the last successful poll. `waiting` explains why
   * the newest artifacts do not meet them, and is set on one subscription only.
   */
  criteria?: { expression: string; waiting?: string };
}
