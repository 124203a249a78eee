import { WaitGate } from '../../model';
import { roughly } from '../../support/sentences';
import { toInstant, toMillis } from '../../time/instant';
import { GateAnswer, GateQuestion, GateRule } from '../GateRule';

/** Met once the freight has been available to the stage for the duration. */
export const waitRule: GateRule<WaitGate> = {
  class: 'static',
  evaluate,
  mandatory: {
    class: 'static',
    evaluate: (gate, question) =>
      evaluate(gate, { ...question, availableFrom: notBefore(question) }),
  },
};

/** Taking the freight from an earlier stage must not shorten the wait. */
function notBefore({ stage, freight, availableFrom }: GateQuestion): number {
  const elsewhere = Object.values(freight.status.verifiedIn)
    .filter(
      ({ environment = stage.environment }) =>
        environment !== stage.environment,
    )
    .map(({ verifiedAt }) => toMillis(verifiedAt));
  return Math.max(availableFrom, ...elsewhere);
}

function evaluate(
  { duration }: WaitGate,
  { availableFrom, now }: GateQuestion,
): GateAnswer {
  const asked = roughly(duration);
  if (availableFrom === Infinity) {
    return {
      status: 'NotEvaluated',
      message: `The ${asked} wait starts when the version becomes available.`,
    };
  }
  const until = toInstant(availableFrom + duration);
  if (availableFrom + duration <= now) {
    return {
      status: 'Met',
      message: `The ${asked} wait has ended.`,
      since: until,
    };
  }
  return {
    status: 'Waiting',
    message:
      availableFrom > now
        ? `The ${asked} wait starts when the version becomes available.`
        : `Waiting until the version has been available for ${asked}.`,
    since: toInstant(Math.min(availableFrom, now)),
    until,
  };
}
