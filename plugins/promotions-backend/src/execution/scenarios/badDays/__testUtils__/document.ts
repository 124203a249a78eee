import { Gate, Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { normalizeStage } from '@promotions/backstage-plugin-promotions-common/engine';
import { singleStagePipeline } from '@promotions/testkit/engine';
import { Monitoring, Site } from './world';

/** Builds the pipeline in which each site is a stage that follows the previous one. */
export function pipelineOf(
  sites: Site[],
  gates: Map<Site, Gate[]>,
  monitoring: Monitoring,
): Pipeline {
  const stages = sites.map((site, position) => {
    const targets = site.targets.map(({ name }) => ({ name }));
    const polled = monitoring === 'polled' ? targets : [];
    const stage = normalizeStage(
      {
        name: site.name,
        targets,
        requiredTargets: site.requiredTargets,
        healthy: ['Healthy'],
        conditions: polled.map(({ name }) => ({
          type: 'Healthy',
          uses: 'monitor',
          target: name,
        })),
        promotion: {
          steps: ['render', 'push', 'announce'].map(uses => ({ uses })),
        },
        verification: { tasks: [{ uses: 'smoke-test' }] },
      },
      { origins: ['app'], before: sites[position - 1]?.name },
    );
    return { ...stage, gates: gates.get(site) ?? [] };
  });
  return { ...singleStagePipeline({ stage: {} }), stages };
}
