import type { CurrentFreight, Stage } from '../model';

/**
 * The members of a set as the stage lists their origins, so that steps see the
 * same whoever named them.
 *
 * @public
 */
export function inStageOrder<T extends { origin: string }>(
  stage: Stage,
  members: readonly T[],
): T[] {
  const place = ({ origin }: T) =>
    stage.freight.findIndex(request => request.origin === origin);
  return [...members].sort((a, b) => place(a) - place(b));
}

/**
 * What a stage runs, in sets: what one promotion brought, as far as it is still
 * there. Most have one member.
 *
 * @internal
 */
export function currentSets(
  current: readonly CurrentFreight[],
  stage: Stage,
): CurrentFreight[][] {
  const sets = new Map<unknown, CurrentFreight[]>();
  for (const entry of current.filter(one => one.stage === stage.name)) {
    const key = entry.promotionId ?? entry;
    sets.set(key, [...(sets.get(key) ?? []), entry]);
  }
  return [...sets.values()].map(set => inStageOrder(stage, set));
}

/** Whether the stage runs all of the freight, by one promotion. @internal */
export function cameTogether(
  current: readonly CurrentFreight[],
  stage: string,
  ids: readonly string[],
): boolean {
  const [first, ...rest] = ids.map(
    id =>
      current.find(one => one.stage === stage && one.freight === id)
        ?.promotionId,
  );
  return first !== undefined && rest.every(other => other === first);
}

/** For the data of an entry of the timeline that is about a member of a set. @internal */
export function toldMembers(set: ReadonlyArray<{ freight: string }>): {
  members?: string[];
} {
  return set.length > 1 ? { members: set.map(({ freight }) => freight) } : {};
}
