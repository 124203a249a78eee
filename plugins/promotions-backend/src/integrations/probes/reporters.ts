import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { isDeepStrictEqual } from 'node:util';
import { StageWatch } from '../../database/conditions/stageWatches';
import { QueryContext } from '../sources/querySource';
import { Probe } from './Probe';

/**
 * Assigns at most one reporting watch to each target, because two could keep
 * contradicting each other. Watches in the document take precedence over those
 * of steps.
 */
export function withReporters(
  { stages }: Pipeline,
  watches: StageWatch[],
  sources: Pick<QueryContext, 'source'>,
): Array<Omit<Probe, 'pipelineId'>> {
  const candidates = (['probe', 'step'] as const).flatMap(by =>
    watches.filter(
      ({ askedBy, watch }) =>
        askedBy === by &&
        sources.source(watch.uses)?.reportsDeployments &&
        // A declared watch with `revisionFrom: []` reports only health, as for a stage's
        // Redis. A step's check reports the promoted version even without a revision.
        (by === 'step' || !isDeepStrictEqual(watch.config.revisionFrom, [])),
    ),
  );
  return watches.map(probe => {
    if (!candidates.includes(probe)) {
      return probe;
    }
    const targets =
      stages
        .find(({ name }) => name === probe.stage)
        ?.targets.map(({ name }) => name) ?? [];
    const targetOf = ({ watch }: StageWatch) =>
      watch.target ?? (targets.length === 1 ? targets[0] : undefined);
    const reporterOf = (name: string) =>
      candidates.find(
        item => item.stage === probe.stage && targetOf(item) === name,
      );
    const target = targetOf(probe);
    if (!target) {
      return probe.askedBy === 'step'
        ? probe
        : {
            ...probe,
            couldReportFor: targets.filter(name => !reporterOf(name)),
          };
    }
    return reporterOf(target) === probe
      ? { ...probe, reportsFor: target }
      : probe;
  });
}
