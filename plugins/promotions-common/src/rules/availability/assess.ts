import { requestFor } from '../../versions';
import {
  Clearing,
  FreightRequest,
  FreightStatus,
  FreightWithStatus,
  Stage,
} from '../../model';
import { own } from '../../lib/own';
import { compareInstants, toMillis } from '../../lib/time/instant';
import { ApplyingRejection, isRejectedFor, Rejections } from './rejections';
import { assessSoak, SoakFacts } from './soak';
import { UpstreamProgress, upstreamsOf } from './upstreams';
import { isUnlisted } from '../../versions/isUnlisted';
import { baselineIn } from '../baseline';

export interface UpstreamFacts {
  progress: UpstreamProgress;
  /**
   * ISO 8601 time at which enough upstreams had verified it. Unset if too few
   * have.
   */
  enoughAt?: string;
}

/**
 * The result of the availability rules, before it is turned into messages.
 * Evaluation stops at the first rule that decides, so later fields are unset.
 */
export interface AvailabilityFacts {
  available: boolean;
  /**
   * When the freight is available, in epoch milliseconds. May be in the future.
   * Infinity if waiting alone does not make it available.
   */
  availableFrom: number;
  request?: FreightRequest;
  rejection?: ApplyingRejection;
  /** The last withdrawn rejection, if no rejection applies any more. */
  lifted?: LiftedRejection;
  clearing?: Clearing;
  /** Set if it is available only because the stage has had it before. */
  returning?: { since: string; isVerified: boolean };
  /** Set if it exists only as the baseline of another stage. */
  unlisted?: boolean;
  upstream?: UpstreamFacts;
  soak?: SoakFacts;
}

type LiftedRejection = NonNullable<FreightStatus['liftedRejections']>[number];

/**
 * Evaluates the availability rules in order: origin, rejection, clearing,
 * upstream, soak. Freight that the stage itself has verified, or its baseline, skips
 * upstream and soak.
 *
 * @param rejections - All rejections in the pipeline. Defaults to the freight's
 * own.
 */
export function assessAvailability(
  stage: Stage,
  freight: FreightWithStatus,
  now: number,
  rejections?: Rejections,
): AvailabilityFacts {
  const request = requestFor(stage, freight);
  if (!request) {
    return { available: false, availableFrom: Infinity };
  }
  const { status } = freight;
  const isHere = (about: { stage?: string }) =>
    about.stage === undefined || about.stage === stage.name;
  const rejection = rejections
    ? rejections.find(stage, freight)
    : status.rejections.find(each => isRejectedFor(stage, each));
  if (rejection) {
    return { available: false, availableFrom: Infinity, request, rejection };
  }
  const facts = assessSources(request, freight, now);
  const clearing = own(status.clearedFor, stage.name);
  if (clearing) {
    facts.available = true;
    facts.availableFrom = Math.min(facts.availableFrom, toMillis(clearing.at));
    facts.clearing = clearing;
  }
  const verified = own(status.verifiedIn, stage.name);
  const since = verified?.verifiedAt ?? baselineIn(stage, freight)?.replacedAt;
  if (since && !facts.available) {
    facts.available = true;
    facts.availableFrom = toMillis(since);
    facts.returning = { since, isVerified: verified !== undefined };
  }
  if (isUnlisted(freight) && !since && !clearing) {
    facts.available = false;
    facts.availableFrom = Infinity;
    facts.unlisted = true;
  }
  const lifted = lastLifted(status.liftedRejections?.filter(isHere));
  if (lifted) {
    facts.availableFrom = Math.max(facts.availableFrom, toMillis(lifted.at));
    facts.lifted = lifted;
  }
  return facts;
}

function lastLifted(
  lifted: readonly LiftedRejection[] | undefined,
): LiftedRejection | undefined {
  return lifted?.reduce<LiftedRejection | undefined>(
    (last, each) =>
      last && compareInstants(last.at, each.at) >= 0 ? last : each,
    undefined,
  );
}

/** Evaluates the upstream rule, then the soak rule. */
function assessSources(
  request: FreightRequest,
  freight: FreightWithStatus,
  now: number,
): AvailabilityFacts {
  const { sources } = request;
  if (sources.direct) {
    const availableFrom = toMillis(freight.createdAt);
    return { available: true, availableFrom, request };
  }
  const upstream = assessUpstream(request, freight);
  const { verified, required } = upstream.progress;
  if (upstream.enoughAt === undefined) {
    return { available: false, availableFrom: Infinity, request, upstream };
  }
  if (sources.requiredSoakTime <= 0) {
    const availableFrom = toMillis(upstream.enoughAt);
    return { available: true, availableFrom, request, upstream };
  }
  const soak = assessSoak(
    verified,
    required,
    sources.requiredSoakTime,
    freight.status,
    now,
  );
  return {
    available: soak.enoughAt <= now,
    availableFrom: soak.countsFrom,
    request,
    upstream,
    soak,
  };
}

function assessUpstream(
  request: FreightRequest,
  { status }: FreightWithStatus,
): UpstreamFacts {
  const upstreams = upstreamsOf(request);
  let verifiedBy = '';
  const instants: string[] = [];
  for (const name of upstreams.stages) {
    const verification = own(status.verifiedIn, name);
    if (verification) {
      instants.push(verification.verifiedAt);
      verifiedBy += verification.unproven ? '?' : '1';
    } else {
      verifiedBy += '0';
    }
  }
  instants.sort(compareInstants);
  return {
    progress: upstreams.progress(verifiedBy),
    enoughAt: instants[upstreams.required - 1],
  };
}
