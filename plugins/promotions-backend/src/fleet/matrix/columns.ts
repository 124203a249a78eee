import { MatrixColumn } from '@promotions/backstage-plugin-promotions-common';
import { fleetEnvironment } from '@promotions/backstage-plugin-promotions-common/engine';
import { Environments } from '../../outbound/environments/Environments';
import { ScopedPipeline } from '../scope';

/**
 * Orders the pipelines' environments by their average position in a pipeline.
 * Declared environments keep their configured relative order.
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
  return [...positions]
    .map(([name, { sum, count }]) => ({ name, place: sum / count }))
    .sort((a, b) => a.place - b.place || a.name.localeCompare(b.name, 'en'))
    .map(({ name }) => {
      const next = environments.find(name) && declared.shift();
      return next
        ? { name: next.name, title: next.title, color: next.color }
        : { name };
    });
}
