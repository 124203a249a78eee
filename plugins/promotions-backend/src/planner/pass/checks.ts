import {
  gateFingerprint,
  CheckAnswer,
  PipelineSnapshot,
  backoffDelay,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CheckGate,
  FreightWithStatus,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { checkKey } from './state/facts';
import { gateOf } from './gates';

/**
 * A check to run. The pass's changes include the claim, so the worker that
 * commits them must run it.
 */
export interface CheckRequest {
  stage: string;
  freight: string;
  /** ID of the requirement. */
  gate: string;
  /**
   * ISO 8601 time at which the claim expires. If the stored value differs, the
   * claim was lost.
   */
  askAgainAt: string;
}

/** The input for running a check. */
export interface CheckQuery {
  stage: Stage;
  freight: FreightWithStatus;
  check: CheckGate;
  /** The stored claim and the previous result. */
  known: CheckAnswer;
}

/** The response of an external system. */
export type CheckReply = Omit<NonNullable<CheckAnswer['answer']>, 'at'>;

/**
 * Returns the input for a check, or undefined if the gate has changed or
 * another worker has completed or reclaimed the check.
 */
export function findCheckQuery(
  snapshot: PipelineSnapshot,
  checkRequest: CheckRequest,
): CheckQuery | undefined {
  const stage = snapshot.pipeline.stages.find(
    ({ name }) => name === checkRequest.stage,
  );
  const freight = snapshot.freight.find(
    ({ id }) => id === checkRequest.freight,
  );
  const check = stage && gateOf(snapshot, stage, 'check', checkRequest.gate);
  const key = checkKey(checkRequest);
  const known = snapshot.checks.find(stored => checkKey(stored) === key);
  return stage &&
    freight &&
    check &&
    known?.askAgainAt === checkRequest.askAgainAt &&
    known.fingerprint === gateFingerprint(check)
    ? { stage, freight, check, known }
    : undefined;
}

/** Returns the record of a completed check. It is due again after its TTL. */
export function completedCheck(
  { check, known }: Pick<CheckQuery, 'check' | 'known'>,
  reply: CheckReply,
  now: Date,
): CheckAnswer {
  const { stage, freight, gate, fingerprint } = known;
  return {
    stage,
    freight,
    gate,
    fingerprint,
    answer: { at: now.toISOString(), ...reply },
    failures: 0,
    askAgainAt: after(now, check.ttl),
  };
}

const BACKOFF = { initialMs: 5_000, maxMs: 5 * 60_000 };

/**
 * Returns the record of a check that got no response. It is retried with
 * backoff. The previous result stays valid until its TTL ends.
 */
export function unreachableCheck(
  { known }: Pick<CheckQuery, 'known'>,
  error: string,
  now: Date,
): CheckAnswer {
  const pause = backoffDelay(known.failures, BACKOFF);
  return {
    ...known,
    error,
    failures: known.failures + 1,
    askAgainAt: after(now, pause),
  };
}

/**
 * Time to start a check and store its result, on top of the gate's timeout.
 * After that, the claim expires.
 */
const GRACE_MS = 30_000;

/** Returns the record that claims a check. */
export function claimCheck(
  key: Pick<CheckAnswer, 'stage' | 'freight' | 'gate'>,
  check: CheckGate,
  known: CheckAnswer | undefined,
  now: Date,
): CheckAnswer {
  return {
    failures: 0,
    ...known,
    ...key,
    unansweredSince: known?.unansweredSince ?? now.toISOString(),
    fingerprint: gateFingerprint(check),
    askAgainAt: after(now, check.timeout + GRACE_MS),
  };
}

function after(now: Date, milliseconds: number): string {
  return new Date(now.getTime() + milliseconds).toISOString();
}
