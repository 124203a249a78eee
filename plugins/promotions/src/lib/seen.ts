import { BoardStage } from '@promotions/backstage-plugin-promotions-common';

/** Snapshot of a stage at the time a dialog opened. */
export interface Sight {
  initialFreight: BoardStage['current'];
  /** IDs of the freight that was being promoted or was queued. */
  incoming: string[];
}

export function sightOf(stage: BoardStage | undefined): Sight {
  return {
    initialFreight: stage?.current ?? [],
    incoming: [stage?.promotion, ...(stage?.queue ?? [])].flatMap(
      promotion => promotion?.freight ?? [],
    ),
  };
}

/**
 * Returns the `seen` field of a promotion request: the stage's current freight,
 * plus freight that was incoming when the dialog opened. Excludes the offered
 * freight if it arrived while the dialog was open, so that it is not promoted
 * twice.
 */
export function seenIn(
  { current }: Pick<BoardStage, 'current'>,
  offer: Sight & { freight: string; with?: string[] },
): string[] {
  const coming = [offer.freight, ...(offer.with ?? [])].filter(
    id => !offer.initialFreight.some(({ freight }) => freight === id),
  );
  return [...current.map(({ freight }) => freight), ...offer.incoming].filter(
    id => !coming.includes(id),
  );
}
