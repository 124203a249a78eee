import { FreightStatus } from '../../model';
import { own } from '../../lib/own';
import { toMillis } from '../../lib/time/instant';
import { nth } from './nth';

/** Soak progress of verified freight in one stage. */
export interface StageSoak {
  stage: string;
  /** Duration of the longest stay, including the current one. */
  heldMs: number;
  /**
   * When the soak ends, in epoch milliseconds. -Infinity if an earlier stay was
   * long enough, Infinity if the freight left too early.
   */
  soakedAt: number;
  /**
   * When the waits that follow the soak start, in epoch milliseconds. For an earlier stay, only
   * the duration is stored, so this assumes the latest time at which the soak can have ended.
   */
  countsFrom: number;
}

/** Soak progress of freight across the upstream stages. */
export interface SoakFacts {
  requiredMs: number;
  /** Number of stages in which it must soak. */
  required: number;
  /** The upstream stages that have verified it, in document order. */
  stages: StageSoak[];
  /**
   * When enough stages finish soaking, in epoch milliseconds. Infinity if
   * waiting is not enough.
   */
  enoughAt: number;
  /** When waits that follow the soak start, in epoch milliseconds. */
  countsFrom: number;
}

/**
 * Soak time counts from entry, and only in stages that have verified the
 * freight.
 *
 * @param verified - The upstream stages that have verified it.
 */
export function assessSoak(
  verified: readonly string[],
  required: number,
  requiredMs: number,
  status: FreightStatus,
  now: number,
): SoakFacts {
  const stages = verified.map(stage =>
    stageSoak(stage, requiredMs, status, now),
  );
  const instants = stages.map(({ soakedAt }) => soakedAt);
  return {
    requiredMs,
    required,
    stages,
    enoughAt: nth(instants, required),
    countsFrom: nth(
      stages.map(({ countsFrom }) => countsFrom),
      required,
    ),
  };
}

function stageSoak(
  stage: string,
  requiredMs: number,
  status: FreightStatus,
  now: number,
): StageSoak {
  const verified = own(status.verifiedIn, stage);
  const verifiedAt = verified ? toMillis(verified.verifiedAt) : Infinity;
  const longest = verified?.longestSoakMs ?? 0;
  const stay = own(status.currentlyIn, stage);
  const since = stay ? toMillis(stay.since) : Infinity;
  const present = Math.max(verifiedAt, since + requiredMs);
  const soaked = longest >= requiredMs;
  return {
    stage,
    heldMs: Math.max(longest, now - since, 0),
    soakedAt: soaked ? -Infinity : since + requiredMs,
    countsFrom: soaked ? Math.min(present, verifiedAt + requiredMs) : present,
  };
}
