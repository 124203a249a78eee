import { CurrentFreight, Freight, Promotion } from '../model';
import { rolledBackBy } from '../versions/rollbackPromotion';
import { setNameIn, versionsIn } from '../versions';

interface NamedInStage {
  current: CurrentFreight[];
  promotion?: Promotion;
  queue: Promotion[];
  lastPromotion?: Promotion;
  lastAttempt?: Promotion;
  desired?: Array<{ freight: string[] }>;
  serving?: { freight: string[] };
  suggestion?: { freight: string };
  rollback?: { freight: string };
}

/** Returns the IDs of all freight that the status of a stage can mention. */
export function mentionedFreight(stage: NamedInStage): string[] {
  const { lastPromotion = stage.lastAttempt, desired = [] } = stage;
  const promotions = [stage.promotion, ...stage.queue, lastPromotion];
  return [
    ...stage.current.map(({ freight }) => freight),
    ...promotions.flatMap(promotion => promotion?.freight ?? []),
    ...promotions.flatMap(
      promotion => (promotion && rolledBackBy(promotion)) ?? [],
    ),
    ...[stage.serving, ...desired].flatMap(it => it?.freight ?? []),
    ...[stage.suggestion, stage.rollback].flatMap(it => it?.freight ?? []),
  ];
}

/**
 * Like `setNameIn`, but adds the alias if other freight that the stage
 * mentions, or that is in `beside`, has the same version.
 */
export function nameInStage(
  stage: NamedInStage,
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
