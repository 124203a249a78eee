import {
  freightContext,
  originsContext,
} from '../../expression/freightContext';
import { comingWith } from '../comingWith';
import type { GateQuestion } from '../GateRule';

/**
 * The `freight` variable with `origins`: everything that the stage would run
 * after the promotion, including the other members of a set.
 */
export function freightWithOrigins(
  question: GateQuestion,
): Record<string, unknown> {
  const { index, stage, freight } = question;
  const kept = stage.freight.flatMap(
    ({ origin }) =>
      index.freight(index.current(stage.name, origin) ?? '') ?? [],
  );
  // The last entry of each origin wins.
  return {
    ...freightContext([freight]),
    origins: originsContext([...kept, ...comingWith(question), freight]),
  };
}
