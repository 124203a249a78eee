import { MatrixColumn } from '@promotions/backstage-plugin-promotions-common';
import { fleetEnvironment } from '@promotions/backstage-plugin-promotions-common/internal';
import { Environments } from '../../outbound/environments/Environments';
import { ScopedPipeline } from '../scope';

/**
 * Orders the pipelines' environments as most pipelines do, and otherwise by their
 * average position. Declared environments keep their configured relative order.
 */
export function columnsOf(
  pipelines: ScopedPipeline[],
  environments: Environments,
): MatrixColumn[] {
  const positions = new Map<string, { sum: number; count: number }>();
  for (const { stages, visibleStages } of pipelines) {
    for (const stage of stages) {
      const name = fleetEnvironment(stage);
      const { sum, count } = positions.get(name) ?? { sum: 0, count: 0 };
      const place = (visibleStages.indexOf(stage) + 1) / visibleStages.length;
      positions.set(name, { sum: sum + place, count: count + 1 });
    }
  }
  const declared = environments.all.filter(({ name }) => positions.has(name));
  const byPosition = [...positions]
    .map(([name, { sum, count }]) => ({ name, place: sum / count }))
    .sort((a, b) => a.place - b.place || a.name.localeCompare(b.name, 'en'))
    .map(({ name }) => name);
  return sortUpstreamFirst(byPosition, pipelines).map(name => {
    const next = environments.find(name) && declared.shift();
    return next
      ? { name: next.name, title: next.title, color: next.color }
      : { name };
  });
}

/** Returns the names of the columns that are no declared environment. */
export function listStageColumns(
  columns: MatrixColumn[],
  environments: Environments,
): string[] {
  return columns
    .map(({ name }) => name)
    .filter(name => !environments.find(name));
}

/**
 * Moves each environment behind those that usually precede it. The average position is not enough:
 * `dev` has position 1/2 in `dev, prod`, which sorts after the second of five stages (2/5).
 */
function sortUpstreamFirst(
  names: string[],
  pipelines: ScopedPipeline[],
): string[] {
  const predecessors = new Map(
    names.map(name => [name, new Map<string, number>()]),
  );
  const count = (first: string, second: string) =>
    predecessors.get(second)!.get(first) ?? 0;
  for (const { stages } of pipelines) {
    const path = [...new Set(stages.map(fleetEnvironment))];
    path
      .slice(1)
      .forEach((name, n) =>
        predecessors.get(name)!.set(path[n], count(path[n], name) + 1),
      );
  }
  const remaining = new Set(names);
  const isReady = (name: string) =>
    [...predecessors.get(name)!].every(
      ([other, times]) => !remaining.has(other) || times <= count(name, other),
    );
  return names.map(() => {
    const candidates = [...remaining];
    // In a cycle, none is ready.
    const next = candidates.find(isReady) ?? candidates[0];
    remaining.delete(next);
    return next;
  });
}
