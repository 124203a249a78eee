import {
  freightContext,
  originsContext,
} from '../../expression/freightContext';
import type { GateQuestion } from '../GateRule';

/**
 * `freight` with `origins`: all that the stage would run after the promotion.
 * Freight that is on its way in a set is looked at with that set.
 */
export function freightWithOrigins({
  index,
  stage,
  freight,
}: GateQuestion): Record<string, unknown> {
  const open = index.inFlight(stage.name, freight.id);
  const coming =
    index.snapshot.together ?? (open.length === 1 ? open[0].freight : []);
  const kept = stage.freight.flatMap(
    ({ origin }) => index.current(stage.name, origin) ?? [],
  );
  const others = [...kept, ...coming].flatMap(id => index.freight(id) ?? []);
  // Of one origin the last counts.
  return {
    ...freightContext([freight]),
    origins: originsContext([...others, freight]),
  };
}
