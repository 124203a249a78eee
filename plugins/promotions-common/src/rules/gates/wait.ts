import { WaitGate } from '../../model';
import { formatRoundedDuration } from '../../lib/sentences';
import { toInstant, toMillis } from '../../lib/time/instant';
import { GateResult, GateContext, GateRule } from './GateRule';

/** Met once the freight has been available to the stage for the duration. */
export const waitRule: GateRule<WaitGate> = {
  class: 'static',
  evaluate,
  mandatory: {
    class: 'static',
    evaluate: (gate, context) =>
      evaluate(gate, { ...context, availableFrom: notBefore(context) }),
  },
};

/**
 * Returns when a mandatory wait starts: no earlier than the last verification in another
 * environment. Otherwise, a document could shorten the wait by choosing an earlier upstream
 * stage.
 */
function notBefore({ stage, freight, availableFrom }: GateContext): number {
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
  { availableFrom, now }: GateContext,
): GateResult {
  const wait = formatRoundedDuration(duration);
  if (availableFrom === Infinity) {
    return {
      status: 'NotEvaluated',
      message: `The ${wait} wait starts when the version becomes available.`,
    };
  }
  const until = toInstant(availableFrom + duration);
  if (availableFrom + duration <= now) {
    return {
      status: 'Met',
      message: `The ${wait} wait has ended.`,
      since: until,
    };
  }
  return {
    status: 'Waiting',
    message:
      availableFrom > now
        ? `The ${wait} wait starts when the version becomes available.`
        : `Waiting until the version has been available for ${wait}.`,
    since: toInstant(Math.min(availableFrom, now)),
    until,
  };
}
