import { IncomingDeployment } from '@promotions/backstage-plugin-promotions-common';

/** The stages and targets that a pipeline accepts events for. */
export interface ReportedPlaces {
  stages: Array<{ name: string; targets: Array<{ name: string }> }>;
}

/**
 * Returns why an event can never apply to the pipeline, or undefined if it can.
 * Does not consider freight.
 */
export function impossibleDeployment(
  pipeline: ReportedPlaces,
  event: Pick<IncomingDeployment, 'stage' | 'target' | 'revision'>,
): string | undefined {
  const stage = pipeline.stages.find(({ name }) => name === event.stage);
  if (!stage) {
    return `Unknown stage ${event.stage}. Available stages: ${names(
      pipeline.stages,
    )}.`;
  }
  if (!stage.targets.some(({ name }) => name === event.target)) {
    return `Unknown target ${event.target} in stage ${
      stage.name
    }. Available targets: ${names(stage.targets)}.`;
  }
  return event.revision?.trim() ? undefined : 'The event has no revision.';
}

function names(items: Array<{ name: string }>): string {
  return items.map(({ name }) => name).join(', ') || 'none';
}
