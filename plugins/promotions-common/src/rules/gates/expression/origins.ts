import {
  freightContext,
  originsContext,
} from '../../../expression/freightContext';
import { otherSetMembers } from '../otherSetMembers';
import type { GateContext } from '../GateRule';

/**
 * The `freight` variable with `origins`: everything that the stage would run
 * after the promotion, including the other members of a set.
 */
export function freightWithOrigins(
  context: GateContext,
): Record<string, unknown> {
  const { index, stage, freight } = context;
  const current = stage.freight.flatMap(
    ({ origin }) => index.currentFreight(stage.name, origin) ?? [],
  );
  // The last entry of each origin wins.
  return {
    ...freightContext([freight]),
    origins: originsContext(
      [...current, ...otherSetMembers(context), freight],
      stage.freight,
    ),
  };
}
