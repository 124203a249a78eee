import {
  BoardStage,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  memberDecisions,
  TargetVersions,
} from '@promotions/backstage-plugin-promotions-common/internal';

/**
 * Returns the freight that the stages refer to but the page omits, so that
 * clients need not fetch each separately.
 */
export function namedFreight(
  stages: BoardStage[],
  page: FreightWithStatus[],
  all: FreightWithStatus[],
): FreightWithStatus[] {
  const named = new Set(stages.flatMap(idsOf));
  const pageIds = new Set(page.map(freight => freight.id));
  return all.filter(({ id }) => named.has(id) && !pageIds.has(id));
}

function idsOf(stage: BoardStage): Array<string | undefined> {
  const promotions = [stage.promotion, stage.lastPromotion, ...stage.queue];
  return [
    ...stage.current.map(current => current.freight),
    ...stage.targets.flatMap(({ state }) => [state?.freight, state?.running]),
    ...(stage.serving?.facts ?? []).flatMap(listNamedFreight),
    ...(stage.serving?.pods ?? []).map(({ freight }) => freight),
    ...(stage.desired ?? []).flatMap(({ freight }) => freight),
    ...promotions.flatMap(promotion => promotion?.freight ?? []),
    ...promotions.flatMap(promotion => promotion?.rollback?.from ?? []),
    stage.run?.freight,
    ...stage.conditions.map(condition => condition.freight),
    stage.autoPromotion.candidate,
    ...[stage.suggestion, stage.rollback]
      .flatMap(decision => (decision ? memberDecisions(decision) : []))
      .map(({ freight }) => freight),
    ...(stage.failures ?? []).map(failure => failure.freight),
  ];
}

function listNamedFreight({ given, inGit, incoming }: TargetVersions) {
  return [given?.freight, inGit?.freight, incoming?.freight].flat();
}
