import type { BoardStage } from '../../api';
import { Freight } from '../../model';
import { rolledBackBy } from '../../rules/rollbackMarks';
import { setNameIn, versionsIn } from '../../versions';

/** Returns the IDs of all freight that the status of a stage can mention. */
export function mentionedFreight(stage: BoardStage): string[] {
  const promotions = [stage.promotion, ...stage.queue, stage.lastPromotion];
  return [
    ...stage.current.map(({ freight }) => freight),
    ...promotions.flatMap(promotion => promotion?.freight ?? []),
    ...promotions.flatMap(
      promotion => (promotion && rolledBackBy(promotion)) ?? [],
    ),
    ...(stage.actual?.freight ?? []),
    ...[stage.suggestion, stage.rollback].flatMap(it => it?.freight ?? []),
  ];
}

/** Like `setNameIn`, but adds the alias if the stage or `beside` has a namesake. */
export function nameInStage(
  stage: BoardStage,
  freight: readonly Freight[],
  ids: readonly string[],
  beside: readonly string[] = [],
): string {
  return ids.length === 1
    ? versionsIn({ freight }, [
        ...ids,
        ...beside,
        ...mentionedFreight(stage),
      ])[0]
    : setNameIn({ freight }, ids);
}
