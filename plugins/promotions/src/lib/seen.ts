import { BoardStage } from '@promotions/backstage-plugin-promotions-common';

/** A stage at the moment when a dialog opened over its card. */
export interface Sight {
  ran: BoardStage['current'];
  /** Ids of freight that was being promoted there, or waited to be. */
  underWay: string[];
}

export function sightOf(stage: BoardStage | undefined): Sight {
  return {
    ran: stage?.current ?? [],
    underWay: [stage?.promotion, ...(stage?.queue ?? [])].flatMap(
      promotion => promotion?.freight ?? [],
    ),
  };
}

/**
 * Ids of what a dialog shows the stage to run, and of what was on its way when it
 * opened. What it offers does not count where that arrived while it was open:
 * nobody has asked to promote it twice.
 */
export function seenIn(
  { current }: Pick<BoardStage, 'current'>,
  offer: Sight & { freight: string; with?: string[] },
): string[] {
  const coming = [offer.freight, ...(offer.with ?? [])].filter(
    id => !offer.ran.some(({ freight }) => freight === id),
  );
  return [...current.map(({ freight }) => freight), ...offer.underWay].filter(
    id => !coming.includes(id),
  );
}
