import {
  isRollbackPromotion,
  promotionPhrase,
} from '../../versions/rollbackPromotion';
import { decideTogether } from '../decision/together';
import { whyProtected } from '../desired';
import { displayVersion, versionsIn, mainOrigins } from '../../versions';
import { memberName, setName } from '../../versions/name';
import { hasRunFailed } from '../../execution/lifecycle';
import {
  CandidateReason,
  ENGINE_ACTOR,
  Freight,
  FreightWithStatus,
  PipelineSnapshot,
  Promotion,
  Stage,
} from '../../model';
import { own } from '../../lib/own';
import { endingVerb, formatList, sentence } from '../../lib/sentences';
import { findUnhealthyUpstreams } from '../objections/upstreamHealth';
import { findHold, whyNotAutomatic } from './automation';
import { chooseFreight } from './choose';
import { whyAwaitVerification } from './progress';
import { Selection } from './Selection';
import { nextTogether } from './together';
import { whyNot } from './whyNot';

/** The outcome of automatic promotion for one origin of a stage. */
export interface Candidate {
  origin: string;
  /** ID of the freight to promote now. If null, `reason` explains why. */
  promote: string | null;
  /**
   * ID of the freight that the policy selects, even if it cannot be promoted
   * now. Null if there is no such freight or no policy.
   */
  candidate: string | null;
  reason?: CandidateReason;
  /** Human-readable explanation. */
  message: string;
  /** Name of the policy that decided. */
  policy?: string;
}

/**
 * Selects the freight to promote to a stage automatically. For each requested
 * origin, that is the newest eligible freight or the upstream's current
 * freight.
 *
 * An origin is skipped for these reasons, checked in order: no policy enables
 * automatic promotion, the stage is on hold, a promotion is in flight, nothing
 * is eligible, the freight is already current, its last promotion did not
 * succeed, it failed in the stage afterwards, or it was rolled back.
 */
export function selectCandidates(options: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  now: Date;
  /** Names of stages to hide in messages. */
  hidden?: ReadonlySet<string>;
  /**
   * Freight that `maxAutoChange` is measured from, instead of the current
   * freight of its origin. Its rolled-back artifacts count as accepted, and its
   * requirements as met.
   */
  baseline?: Freight;
}): Candidate[] {
  const selection = new Selection(options);
  const { stage, snapshot } = options;
  const policy = own(snapshot.autoPromotion, stage.name);
  const setOutcome =
    stage.promotion.together && !whyNotAutomatic(snapshot, stage)
      ? outcomeOfSet(selection, options)
      : undefined;
  return mainOrigins(stage.freight).map(origin => ({
    origin,
    ...(policy?.policy === undefined ? {} : { policy: policy.policy }),
    ...(setOutcome?.(origin) ?? outcome(selection, origin)),
  }));
}

type Outcome = Pick<Candidate, 'promote' | 'candidate' | 'reason' | 'message'>;

function outcome(selection: Selection, origin: string): Outcome {
  const off = whyNotAutomatic(selection.index.snapshot, selection.stage);
  if (off) {
    return { promote: null, candidate: null, reason: 'policy', message: off };
  }
  const { freight, message } = chooseFreight(selection, origin);
  const skipped =
    held(selection, origin) ??
    inFlight(selection, origin, freight) ??
    (freight
      ? (currentOrFailed(selection, freight, message) ??
        verifying(selection, origin) ??
        skipForUpstreamFailure(selection, [freight]))
      : { reason: 'none' as const, message });
  const candidate = freight?.id ?? null;
  return skipped
    ? { promote: null, candidate, ...skipped }
    : { promote: candidate, candidate, message };
}

type Options = Parameters<typeof selectCandidates>[0];

/** One blocked member blocks the whole set. Undefined if nothing is new. */
function outcomeOfSet(
  selection: Selection,
  options: Options,
): ((origin: string) => Outcome) | undefined {
  const { snapshot, stage } = options;
  const members = nextTogether(snapshot, stage);
  if (members.length === 0) {
    return undefined;
  }
  const message = `Next for ${stage.name}: ${setName(members)}.`;
  const tried = members.map(member =>
    currentOrFailed(selection, member, message),
  );
  const skipped =
    [
      ...stage.freight.map(({ origin }) => held(selection, origin)),
      ...stage.freight.map(({ origin }) =>
        inFlight(selection, origin, members),
      ),
    ].find(Boolean) ??
    manualOnly(selection, members) ??
    notReady(selection, options, members) ??
    // Skip the set for an earlier attempt only if every member has been tried, because one new
    // member may fix the failure of the others.
    (tried.every(Boolean)
      ? tried[0]
      : (verifying(selection, members[0].origin) ??
        skipForUpstreamFailure(selection, members)));
  return origin => {
    const id = members.find(member => member.origin === origin)?.id ?? null;
    const candidate = id ?? selection.current(origin)?.id ?? null;
    return skipped
      ? { promote: null, candidate, ...skipped }
      : { promote: id, candidate, message, ...(!id && { reason: 'current' }) };
  };
}

function manualOnly(
  selection: Selection,
  members: FreightWithStatus[],
): Skipped | undefined {
  const message = members
    .map(each => selection.whyManualOnly(each))
    .find(Boolean);
  return message === undefined ? undefined : { reason: 'none', message };
}

function notReady(
  selection: Selection,
  options: Options,
  members: FreightWithStatus[],
): Skipped | undefined {
  const { stage } = options;
  const missing = stage.freight.find(
    ({ origin }) =>
      !selection.current(origin) &&
      !members.some(member => member.origin === origin),
  );
  if (missing) {
    return {
      reason: 'none',
      message: `Waiting for a version of ${missing.origin}, because ${stage.name} promotes its origins together.`,
    };
  }
  const decision = decideTogether({ ...options, members });
  const [member] = members.filter(({ id }) => id === decision.freight);
  return decision.verdict === 'Eligible'
    ? undefined
    : { reason: 'none', message: whyNot(memberName(member), decision) };
}

interface Skipped {
  reason: CandidateReason;
  message: string;
}

function held(
  { index, stage }: Selection,
  origin: string,
): Skipped | undefined {
  const hold = findHold(index.snapshot, stage.name, origin);
  if (!hold || hold.cause === 'outsideChange') {
    const change = whyProtected(index.snapshot, stage) ?? hold?.reason;
    return hold || change
      ? {
          reason: 'hold',
          message: `Automation is paused. ${change ?? ''}`.trim(),
        }
      : undefined;
  }
  const why = hold.reason ? `: ${hold.reason}` : '';
  return {
    reason: 'hold',
    message: sentence(`Automation is paused in ${stage.name}${why}`),
  };
}

function inFlight(
  selection: Selection,
  origin: string,
  candidate: FreightWithStatus | FreightWithStatus[] | undefined,
): Skipped | undefined {
  const { index, stage } = selection;
  const promotion = selection.inFlight(origin, candidate);
  if (!promotion) {
    return undefined;
  }
  const names = formatList(versionsIn(index.snapshot, promotion.freight));
  const are = promotion.freight.length === 1 ? 'is' : 'are';
  const running = isRollbackPromotion(promotion)
    ? `${stage.name} is rolling back to ${names}.`
    : `${names} ${are} being promoted to ${stage.name}.`;
  const pending = `A ${promotionPhrase(
    promotion,
    names,
    stage.name,
  )} is pending.`;
  return {
    reason: 'inFlight',
    message: promotion.phase === 'Running' ? running : pending,
  };
}

function verifying(
  { index, stage }: Selection,
  origin: string,
): Skipped | undefined {
  const message = whyAwaitVerification(index.snapshot, stage, origin);
  return message === undefined ? undefined : { reason: 'inFlight', message };
}

/**
 * Makes the policy wait while a member is failing in an earlier stage, as a user's request
 * would. The version remains the candidate, so that no older one is promoted instead.
 */
function skipForUpstreamFailure(
  { index, stage }: Selection,
  members: FreightWithStatus[],
): Skipped | undefined {
  const failing = members.find(
    it => findUnhealthyUpstreams(index, stage, it).length > 0,
  );
  return (
    failing && {
      reason: 'none',
      message: `Waiting, because ${displayVersion(
        failing,
      )} has failed in an earlier stage.`,
    }
  );
}

/** Whether the engine aborted the promotion before it changed anything. */
function wasStopped({ abortRequestedBy, startedAt, desiredState }: Promotion) {
  return (
    abortRequestedBy === ENGINE_ACTOR &&
    startedAt !== undefined &&
    desiredState === undefined
  );
}

/** Skips freight that is already current or has failed before. */
function currentOrFailed(
  selection: Selection,
  freight: FreightWithStatus,
  message: string,
): Skipped | undefined {
  const { index, stage } = selection;
  if (freight.id === selection.current(freight.origin)?.id) {
    return { reason: 'current', message };
  }
  const version = displayVersion(freight);
  const attempt = selection.newestAttempt(freight.id);
  if (attempt && attempt.phase !== 'Succeeded' && !wasStopped(attempt)) {
    const name = promotionPhrase(attempt, version, stage.name);
    return {
      reason: 'failed',
      message: `The last ${name} ${endingVerb(
        attempt.phase,
      )} and is not retried automatically.`,
    };
  }
  const run = index.newestRun(stage.name, freight.id);
  if (run && hasRunFailed(run, freight.status)) {
    return {
      reason: 'failed',
      message: `${version} failed in ${stage.name} and is not retried automatically.`,
    };
  }
  const suspect = selection.whySuspect('policy', freight);
  return suspect === undefined
    ? undefined
    : {
        reason: 'failed',
        message: `${suspect} It can only be promoted manually.`,
      };
}
