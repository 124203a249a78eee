import { CandidateReason } from '../api';
import { decideTogether } from '../decision/together';
import { freightVersion, versionsIn } from '../freight';
import { memberName, setName } from '../freight/name';
import { hasRunFailed } from '../lifecycle';
import {
  AutoPromotion,
  FreightRequest,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
} from '../model';
import { own } from '../support/own';
import { listed, personName, sentence } from '../support/sentences';
import { chooseFreight } from './choose';
import { Selection } from './Selection';
import { nextTogether } from './together';
import { whyNot } from './whyNot';

/**
 * What automatic promotion does about one origin of a stage.
 *
 * @public
 */
export interface Candidate {
  origin: string;
  /** Id of the freight to promote now; null: none, `reason` says why. */
  promote: string | null;
  /**
   * Id of the freight that the policy means, also where something else keeps
   * it from being promoted; null: none, or there is no policy.
   */
  candidate: string | null;
  reason?: CandidateReason;
  /** One sentence for a person. */
  message: string;
  /** Name of the policy that decided. */
  policy?: string;
}

/**
 * What a policy promotes into the stage now: per origin that it requests, the
 * newest eligible freight, or what the upstream runs.
 *
 * It is passed over, in this order, when no policy promotes to the stage, a
 * person holds it, a promotion is in flight, nothing is eligible, the stage
 * runs it already, the newest attempt with it did not succeed, it failed in
 * the stage after that, or it was rolled back.
 *
 * @public
 */
export function selectCandidates(options: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  now: Date;
  /** Names of stages of which whoever reads the sentences must not learn. */
  hidden?: ReadonlySet<string>;
}): Candidate[] {
  const selection = new Selection(options);
  const { stage, snapshot } = options;
  const policy = own(snapshot.autoPromotion, stage.name);
  const ofSet =
    stage.promotion.together && !switchedOff(selection, policy)
      ? outcomeOfSet(selection, options)
      : undefined;
  return stage.freight.map(request => ({
    origin: request.origin,
    ...(policy?.policy === undefined ? {} : { policy: policy.policy }),
    ...(ofSet?.(request) ?? outcome(selection, policy, request)),
  }));
}

type Outcome = Pick<Candidate, 'promote' | 'candidate' | 'reason' | 'message'>;

function outcome(
  selection: Selection,
  policy: AutoPromotion | undefined,
  request: FreightRequest,
): Outcome {
  const off = switchedOff(selection, policy);
  if (off) {
    return { promote: null, candidate: null, reason: 'policy', message: off };
  }
  const { freight, message } = chooseFreight(selection, request);
  const passedOver =
    held(selection, request.origin) ??
    inFlight(selection, request.origin, freight) ??
    (freight
      ? behind(selection, freight, message)
      : { reason: 'none' as const, message });
  const candidate = freight?.id ?? null;
  return passedOver
    ? { promote: null, candidate, ...passedOver }
    : { promote: candidate, candidate, message };
}

type Options = Parameters<typeof selectCandidates>[0];

/** What keeps one member back keeps all back. Undefined: nothing is new. */
function outcomeOfSet(
  selection: Selection,
  options: Options,
): ((request: FreightRequest) => Outcome) | undefined {
  const { snapshot, stage } = options;
  const members = nextTogether(snapshot, stage);
  if (members.length === 0) {
    return undefined;
  }
  const message = `${stage.name} takes ${setName(members)} next.`;
  const tried = members.map(member => behind(selection, member, message));
  const passedOver =
    [
      ...stage.freight.map(({ origin }) => held(selection, origin)),
      ...stage.freight.map(({ origin }) =>
        inFlight(selection, origin, members),
      ),
    ].find(Boolean) ??
    notReady(selection, options, members) ??
    // One new member may be the fix for the others.
    (tried.every(Boolean) ? tried[0] : undefined);
  return ({ origin }) => {
    const id = members.find(member => member.origin === origin)?.id ?? null;
    const candidate = id ?? selection.current(origin)?.id ?? null;
    return passedOver
      ? { promote: null, candidate, ...passedOver }
      : { promote: id, candidate, message, ...(!id && { reason: 'current' }) };
  };
}

function notReady(
  selection: Selection,
  options: Options,
  members: FreightWithStatus[],
): PassedOver | undefined {
  const { stage } = options;
  const missing = stage.freight.find(
    ({ origin }) =>
      !selection.current(origin) &&
      !members.some(member => member.origin === origin),
  );
  if (missing) {
    return {
      reason: 'none',
      message: `${stage.name} takes its origins together, and waits for a version of ${missing.origin}.`,
    };
  }
  const decision = decideTogether({ ...options, members });
  const [member] = members.filter(({ id }) => id === decision.freight);
  return decision.verdict === 'Eligible'
    ? undefined
    : { reason: 'none', message: whyNot(memberName(member), decision) };
}

/** Why a candidate is not promoted. */
interface PassedOver {
  reason: CandidateReason;
  message: string;
}

/** A sentence when nothing is promoted to the stage by a policy. */
function switchedOff(
  { stage, index }: Selection,
  policy: AutoPromotion | undefined,
): string | undefined {
  if (stage.promotion.manual) {
    return `The pipeline document allows only people to promote to ${stage.name}.`;
  }
  if (policy?.enabled) {
    if (index.snapshot.unconfirmed) {
      return 'Automatic promotion is paused until this pipeline is confirmed.';
    }
    return index.snapshot.unchecked
      ? 'Automatic promotion is paused while this pipeline is compared with others. No action is required.'
      : undefined;
  }
  return policy?.policy === undefined
    ? `No policy promotes to ${stage.name} automatically.`
    : `The policy ${policy.policy} disables automatic promotion to ${stage.name}.`;
}

function held(
  { index, stage }: Selection,
  origin: string,
): PassedOver | undefined {
  const hold = index.snapshot.holds.find(
    ({ stage: name, origin: of }) => name === stage.name && of === origin,
  );
  if (!hold) {
    return undefined;
  }
  const who = personName(hold.by);
  const why = hold.reason ? `: ${hold.reason}` : '';
  return {
    reason: 'hold',
    message: sentence(`${who} has set a hold on ${stage.name}${why}`),
  };
}

function inFlight(
  selection: Selection,
  origin: string,
  candidate: FreightWithStatus | FreightWithStatus[] | undefined,
): PassedOver | undefined {
  const { index, stage } = selection;
  const promotion = selection.inFlight(origin, candidate);
  if (!promotion) {
    return undefined;
  }
  const names = listed(versionsIn(index.snapshot, promotion.freight));
  const are = promotion.freight.length === 1 ? 'is' : 'are';
  return {
    reason: 'inFlight',
    message:
      promotion.phase === 'Running'
        ? `${names} ${are} being promoted to ${stage.name}.`
        : `A promotion of ${names} to ${stage.name} is pending.`,
  };
}

/** There already, or tried in vain. */
function behind(
  selection: Selection,
  freight: FreightWithStatus,
  message: string,
): PassedOver | undefined {
  const { index, stage } = selection;
  if (freight.id === selection.current(freight.origin)?.id) {
    return { reason: 'current', message };
  }
  const version = freightVersion(freight);
  const attempt = selection.newestAttempt(freight.id);
  if (attempt && attempt.phase !== 'Succeeded') {
    return {
      reason: 'failed',
      message: `The last promotion of ${version} to ${stage.name} ended as ${attempt.phase}, so it is not repeated automatically.`,
    };
  }
  const run = index.newestRun(stage.name, freight.id);
  if (run && hasRunFailed(run, freight.status)) {
    return {
      reason: 'failed',
      message: `${version} failed in ${stage.name}, so it is not promoted there again automatically.`,
    };
  }
  const suspect = selection.whySuspect(freight);
  return suspect === undefined
    ? undefined
    : { reason: 'failed', message: `${suspect} Only a person can promote it.` };
}
