import { gateFingerprint } from '../decision/fingerprint';
import { CheckAnswer, CheckGate } from '../../model';
import {
  parenthetical,
  formatRoundedDuration,
  sentence,
} from '../../lib/sentences';
import { toInstant, toMillis } from '../../lib/time/instant';
import {
  conditionChanges,
  evaluateWith,
  MAX_TRIES,
} from './expression/evaluateBoolean';
import { nextStatusChange } from './nextStatusChange';
import { GateResult, GateContext, GateRule } from './GateRule';

/**
 * Met while the last result of an external check is as expected and within its
 * TTL. Evaluation makes no requests: the engine runs the check and stores the
 * result.
 */
export const checkRule: GateRule<CheckGate> = {
  class: 'checks',
  evaluate(gate, context) {
    const stored = storedResult(gate, context);
    const evaluation = evaluateAt(gate, stored, context);
    const until = nextStatusChange(
      { now: context.now, status: evaluation.status },
      changesOf(gate, stored, context),
      now => evaluateAt(gate, stored, { ...context, now }).status,
      MAX_TRIES,
    );
    return {
      ...evaluation,
      ...(until === undefined ? {} : { until: toInstant(until) }),
    };
  },
};

/** Ignores results for an earlier version of the gate. */
function storedResult(
  gate: CheckGate,
  { index, stage, freight, id }: GateContext,
): CheckAnswer | undefined {
  const stored = index
    .checks(stage.name, freight.id)
    .find(check => check.gate === id);
  return stored?.fingerprint === gateFingerprint(gate) ? stored : undefined;
}

function changesOf(
  gate: CheckGate,
  stored: CheckAnswer | undefined,
  context: GateContext,
): number[] {
  return [
    staleAt(gate, stored),
    givesUpAt(gate, stored),
    ...(gate.expect === undefined
      ? []
      : conditionChanges(gate.expect, context)),
  ];
}

function staleAt({ ttl }: CheckGate, stored: CheckAnswer | undefined): number {
  return stored?.answer === undefined
    ? Infinity
    : toMillis(stored.answer.at) + ttl;
}

function givesUpAt(
  { giveUpAfter }: CheckGate,
  stored: CheckAnswer | undefined,
): number {
  return stored?.unansweredSince === undefined
    ? Infinity
    : toMillis(stored.unansweredSince) + giveUpAfter;
}

function evaluateAt(
  gate: CheckGate,
  stored: CheckAnswer | undefined,
  context: GateContext,
): GateResult {
  const { now } = context;
  if (stored?.answer && staleAt(gate, stored) > now) {
    return evaluateResponse(gate, stored.answer, context);
  }
  const errorText = stored?.error ? ` ${sentence(stored.error)}` : '';
  const evaluation = {
    who: [gate.uses],
    ...(stored?.unansweredSince ? { since: stored.unansweredSince } : {}),
    details: { uses: gate.uses, failures: stored?.failures ?? 0 },
  };
  if (givesUpAt(gate, stored) <= now) {
    const since = formatRoundedDuration(gate.giveUpAfter);
    return {
      ...evaluation,
      status: 'Unmet',
      message: `No response from the ${gate.uses} check for ${since}.${errorText}`,
    };
  }
  return {
    ...evaluation,
    status: 'Waiting',
    message: `Waiting for the ${gate.uses} check.${errorText}`,
  };
}

function evaluateResponse(
  gate: CheckGate,
  evaluation: NonNullable<CheckAnswer['answer']>,
  context: GateContext,
): GateResult {
  const { expect, uses } = gate;
  const { at, status, reason, message, url, response } = evaluation;
  const summary = `The ${uses} check returned ${status}${parenthetical(
    message ?? reason,
  )}`;
  const base = {
    since: at,
    who: [uses],
    ...(url ? { url } : {}),
  };
  const details = {
    uses,
    answer: { ...evaluation },
    ...(expect !== undefined && { expect }),
  };
  if (expect === undefined && status === 'Unknown' && evaluation.pending) {
    return {
      ...base,
      status: 'Waiting',
      message: `The ${uses} check has no result yet${parenthetical(message)}.`,
      details,
    };
  }
  if (expect === undefined) {
    return status === 'True'
      ? { ...base, status: 'Met', message: `${summary}.`, details }
      : {
          ...base,
          status: 'Unmet',
          message: `${summary}. Expected True.`,
          details,
        };
  }
  const result = evaluateWith(expect, context, {
    status,
    response: response ?? null,
  });
  if ('error' in result) {
    return {
      ...base,
      status: 'Unmet',
      message: `${summary}, but \`${expect}\` cannot be evaluated: ${result.error}`,
      details: { ...details, error: result.error },
    };
  }
  const verb = result.value ? 'meets' : 'does not meet';
  const cause = status === 'True' ? '' : parenthetical(message ?? reason);
  return {
    ...base,
    status: result.value ? 'Met' : 'Unmet',
    message: `The check's response ${verb} \`${expect}\`${cause}.`,
    details,
  };
}
