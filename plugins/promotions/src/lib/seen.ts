import { BoardStage } from '@promotions/backstage-plugin-promotions-common';

/**
 * Ids of what a dialog shows the stage to run. What it offers does not count
 * where that arrived while it was open: nobody has asked to promote it twice.
 */
export function seenIn(
  { current }: Pick<BoardStage, 'current'>,
  offer: { freight: string; with?: string[]; ran: BoardStage['current'] },
): string[] {
  const coming = [offer.freight, ...(offer.with ?? [])].filter(
    id => !offer.ran.some(({ freight }) => freight === id),
  );
  return current
    .map(({ freight }) => freight)
    .filter(id => !coming.includes(id));
}
