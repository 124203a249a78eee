import { FreightRequest } from '../../model';
import { requiredUpstreams } from './strategy';

/**
 * The upstreams that have verified freight. Shared by all freight with the same
 * progress.
 */
export interface UpstreamProgress {
  /** Number of upstreams that must verify it. */
  required: number;
  verified: readonly string[];
  missing: readonly string[];
  /** Whether any of those verifications is unproven. */
  isUnproven: boolean;
}

/** The distinct upstreams of a request. */
export interface Upstreams {
  stages: readonly string[];
  required: number;
  /**
   * @param verifiedBy - One character per stage: `1` if it has verified the
   * freight, `?` if that is unproven, and otherwise `0`.
   */
  progress(verifiedBy: string): UpstreamProgress;
}

const cache = new WeakMap<FreightRequest, Upstreams>();

/** Cached per request, because thousands of freight share it. */
export function upstreamsOf(request: FreightRequest): Upstreams {
  let upstreams = cache.get(request);
  if (!upstreams) {
    upstreams = makeUpstreams(request);
    cache.set(request, upstreams);
  }
  return upstreams;
}

function makeUpstreams({ sources }: FreightRequest): Upstreams {
  const stages = [...new Set(sources.stages)];
  const required = requiredUpstreams(
    sources.availabilityStrategy,
    stages.length,
  );
  const progress = new Map<string, UpstreamProgress>();
  return {
    stages,
    required,
    progress(verifiedBy) {
      let found = progress.get(verifiedBy);
      if (!found) {
        found = {
          required,
          verified: stages.filter((_, n) => verifiedBy[n] !== '0'),
          missing: stages.filter((_, n) => verifiedBy[n] === '0'),
          isUnproven: verifiedBy.includes('?'),
        };
        progress.set(verifiedBy, found);
      }
      return found;
    },
  };
}
