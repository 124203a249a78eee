import { own } from '../../lib/own';
import { parenthetical } from '../../lib/sentences';
import { compareInstants } from '../../lib/time/instant';
import { CurrentFreight, FreightWithStatus } from '../../model';

const MAX_LISTED = 5;

/** How a version that a stage had verified left it. */
export interface Departure {
  freight: FreightWithStatus;
  leftAt: string;
  /** `unknown` if its health at that time is not stored. */
  state: 'healthy' | 'failing' | 'rolledBack' | 'unknown';
  /** The failure, or the reason for the rollback. */
  detail?: string;
}

/** Lists the last versions that a stage has verified and left, latest first. */
export function listDepartures(
  stage: { name: string; current: CurrentFreight[] },
  freight: Iterable<FreightWithStatus>,
): Departure[] {
  return [...freight]
    .filter(({ id }) => !stage.current.some(it => it.freight === id))
    .flatMap((item): Departure[] => {
      const { leftAt, leftWith } =
        own(item.status.verifiedIn, stage.name) ?? {};
      const mark = own(item.status.rolledBackFrom ?? {}, stage.name);
      if (!leftAt) {
        return [];
      }
      const left = { freight: item, leftAt };
      if (mark) {
        return [{ ...left, state: 'rolledBack', detail: mark.reason }];
      }
      return leftWith?.length
        ? [{ ...left, state: 'failing', detail: leftWith[0].message }]
        : [{ ...left, state: leftWith ? 'healthy' : 'unknown' }];
    })
    .sort((a, b) => compareInstants(b.leftAt, a.leftAt))
    .slice(0, MAX_LISTED);
}

const PREDICATES: Record<Departure['state'], string> = {
  healthy: 'was healthy when it was replaced',
  failing: 'was failing when it was replaced',
  rolledBack: 'was rolled back',
  unknown: 'was replaced',
};

/** Continues the name of the version. */
export function describeDeparture({ state, detail }: Departure): string {
  return `${PREDICATES[state]}${parenthetical(detail)}`;
}
