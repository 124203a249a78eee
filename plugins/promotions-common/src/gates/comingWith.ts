import type { FreightWithStatus } from '../model';
import type { GateQuestion } from './GateRule';

/**
 * The other members of the set that is decided about, or else of the one in
 * which the freight waits or is on its way.
 */
export function comingWith({
  index,
  stage,
  freight,
}: GateQuestion): FreightWithStatus[] {
  const open = index.inFlight(stage.name, freight.id);
  const promotion = open.find(({ phase }) => phase === 'Pending') ?? open[0];
  return (index.snapshot.together ?? promotion?.freight ?? [])
    .filter(id => id !== freight.id)
    .flatMap(id => index.freight(id) ?? []);
}
