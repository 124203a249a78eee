import { BoardStage } from '@promotions/backstage-plugin-promotions-common';

type Grouped = Pick<BoardStage, 'name' | 'upstreams' | 'environment'>;

/** With more stages than this, those side by side begin as one. */
export const MANY = 12;

/** Fewer than this many stages are no trouble to look at. */
const LEAST = 4;

/**
 * Stages that stand side by side and differ in nothing but their names: they take
 * versions from the same stages, hand them to the same ones, and belong to one
 * environment.
 */
export function parallelStages<S extends Grouped>(stages: S[]): S[][] {
  const groups = new Map<string, S[]>();
  for (const stage of stages) {
    const followers = stages
      .filter(({ upstreams }) => upstreams.includes(stage.name))
      .map(({ name }) => name);
    const key = JSON.stringify([
      [...stage.upstreams].sort(),
      followers,
      stage.environment?.name,
    ]);
    groups.set(key, [...(groups.get(key) ?? []), stage]);
  }
  return [...groups.values()].filter(group => group.length >= LEAST);
}

/** The stages among `shown` that a stage follows, past those that are left out. */
export function shownUpstreams(
  stages: Pick<BoardStage, 'name' | 'upstreams'>[],
  shown: ReadonlySet<string>,
): Map<string, string[]> {
  const byName = new Map(stages.map(stage => [stage.name, stage]));
  const found = new Map<string, string[]>();
  const upstreamsOf = (name: string): string[] => {
    const known = found.get(name);
    if (known) {
      return known;
    }
    // Documents with cycles are refused; this must still end.
    found.set(name, []);
    const upstreams = (byName.get(name)?.upstreams ?? []).flatMap(up =>
      shown.has(up) ? [up] : upstreamsOf(up),
    );
    const unique = [...new Set(upstreams)];
    found.set(name, unique);
    return unique;
  };
  stages.forEach(({ name }) => upstreamsOf(name));
  return found;
}

/** All stages in their order; of many, those side by side in one state together. */
export function alikeStages<S extends Grouped>(
  stages: S[],
  stateOf: (stage: S) => string,
): S[][] {
  const groups = stages.length > MANY ? parallelStages(stages) : [];
  const alike = new Map<string, S[]>();
  for (const stage of stages) {
    const [first] = groups.find(group => group.includes(stage)) ?? [stage];
    const key = `${first.name} ${stateOf(stage)}`;
    alike.set(key, [...(alike.get(key) ?? []), stage]);
  }
  return [...alike.values()];
}
