import {
  freightContext,
  originsContext,
} from '../../expression/freightContext';
import { comingWith } from '../comingWith';
import type { GateQuestion } from '../GateRule';

/**
 * `freight` with `origins`: all that the stage would run after the promotion.
 * Freight that is on its way in a set is looked at with that set.
 */
export function freightWithOrigins(
  question: GateQuestion,
): Record<string, unknown> {
  const { index, stage, freight } = question;
  const kept = stage.freight.flatMap(
    ({ origin }) =>
      index.freight(index.current(stage.name, origin) ?? '') ?? [],
  );
  // Of one origin the last counts.
  return {
    ...freightContext([freight]),
    origins: originsContext([...kept, ...comingWith(question), freight]),
  };
}
