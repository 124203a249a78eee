import { gateFingerprint } from '../../decision/fingerprint';
import { CheckAnswer, CheckGate } from '../../model';
import { aside, roughly, sentence } from '../../support/sentences';
import { toInstant, toMillis } from '../../time/instant';
import {
  conditionChanges,
  evaluateWith,
  MAX_TRIES,
} from '../expression/evaluateBoolean';
import { nextStatusChange } from '../nextStatusChange';
import { GateAnswer, GateQuestion, GateRule } from '../GateRule';

/**
 * Met while the last result of an external check is as expected and within its
 * TTL. Evaluation makes no requests: the engine runs the check and stores the
 * result.
 */
export const checkRule: GateRule<CheckGate> = {
  class: 'checks',
  evaluate(gate, question) {
    const known = knownAnswer(gate, question);
    const answer = evaluateAt(gate, known, question);
    const until = nextStatusChange(
      { now: question.now, status: answer.status },
      changesOf(gate, known, question),
      now => evaluateAt(gate, known, { ...question, now }).status,
      MAX_TRIES,
    );
    return {
      ...answer,
      ...(until === undefined ? {} : { until: toInstant(until) }),
    };
  },
};

/** Ignores results for an earlier version of the gate. */
function knownAnswer(
  gate: CheckGate,
  { index, stage, freight, id }: GateQuestion,
): CheckAnswer | undefined {
  const known = index
    .checks(stage.name, freight.id)
    .find(check => check.gate === id);
  return known?.fingerprint === gateFingerprint(gate) ? known : undefined;
}

function changesOf(
  gate: CheckGate,
  known: CheckAnswer | undefined,
  question: GateQuestion,
): number[] {
  return [
    staleAt(gate, known),
    givesUpAt(gate, known),
    ...(gate.expect === undefined
      ? []
      : conditionChanges(gate.expect, question)),
  ];
}

function staleAt({ ttl }: CheckGate, known: CheckAnswer | undefined): number {
  return known?.answer === undefined
    ? Infinity
    : toMillis(known.answer.at) + ttl;
}

function givesUpAt(
  { giveUpAfter }: CheckGate,
  known: CheckAnswer | undefined,
): number {
  return known?.unansweredSince === undefined
    ? Infinity
    : toMillis(known.unansweredSince) + giveUpAfter;
}

function evaluateAt(
  gate: CheckGate,
  known: CheckAnswer | undefined,
  question: GateQuestion,
): GateAnswer {
  const { now } = question;
  if (known?.answer && staleAt(gate, known) > now) {
    return answered(gate, known.answer, question);
  }
  const told = known?.error ? ` ${sentence(known.error)}` : '';
  const answer = {
    who: [gate.uses],
    ...(known?.unansweredSince ? { since: known.unansweredSince } : {}),
    details: { uses: gate.uses, failures: known?.failures ?? 0 },
  };
  if (givesUpAt(gate, known) <= now) {
    const since = roughly(gate.giveUpAfter);
    return {
      ...answer,
      status: 'Unmet',
      message: `No response from the ${gate.uses} check for ${since}.${told}`,
    };
  }
  return {
    ...answer,
    status: 'Waiting',
    message: `Waiting for the ${gate.uses} check.${told}`,
  };
}

function answered(
  gate: CheckGate,
  answer: NonNullable<CheckAnswer['answer']>,
  question: GateQuestion,
): GateAnswer {
  const { expect, uses } = gate;
  const { at, status, reason, message, url, response } = answer;
  const is = `The ${uses} check returned ${status}${aside(message ?? reason)}`;
  const base = {
    since: at,
    who: [uses],
    ...(url ? { url } : {}),
  };
  const details = {
    uses,
    answer: { ...answer },
    ...(expect !== undefined && { expect }),
  };
  if (expect === undefined && status === 'Unknown' && answer.pending) {
    return {
      ...base,
      status: 'Waiting',
      message: `The ${uses} check has no result yet${aside(message)}.`,
      details,
    };
  }
  if (expect === undefined) {
    return status === 'True'
      ? { ...base, status: 'Met', message: `${is}.`, details }
      : {
          ...base,
          status: 'Unmet',
          message: `${is}. Expected True.`,
          details,
        };
  }
  const result = evaluateWith(expect, question, {
    status,
    response: response ?? null,
  });
  if ('error' in result) {
    return {
      ...base,
      status: 'Unmet',
      message: `${is}, but ${expect} cannot be evaluated: ${result.error}`,
      details: { ...details, error: result.error },
    };
  }
  return {
    ...base,
    status: result.value ? 'Met' : 'Unmet',
    message: `${is}, and ${expect} is ${result.value}.`,
    details,
  };
}
