import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';

/**
 * Matches pipelines whose entity has one of the owners.
 *
 * @public
 */
export interface PipelineFilter {
  owners: string[];
}

/**
 * Matches stages by entity owner, name pattern, environment name, environment
 * owner, or label. A label filter without `values` matches any value.
 *
 * @public
 */
export type StageFilter =
  | PipelineFilter
  | { names: string[] }
  | { environments: string[] }
  | { environmentOwners: string[] }
  | { label: string; values?: string[] };

export function matchesPipeline(
  filter: PipelineFilter,
  pipeline: PipelineResource,
): boolean {
  return filter.owners.some(owner =>
    pipeline.owners.includes(owner.toLocaleLowerCase('en-US')),
  );
}

export function matchesStage(
  filter: StageFilter,
  stage: StageResource,
): boolean {
  if ('owners' in filter) {
    return matchesPipeline(filter, stage.pipeline);
  }
  if ('names' in filter) {
    return filter.names.some(pattern => matchesGlob(pattern, stage.name));
  }
  const { environment } = stage;
  if ('environments' in filter) {
    return (
      environment !== undefined &&
      [environment.name, ...(environment.formerNames ?? [])].some(name =>
        filter.environments.includes(name),
      )
    );
  }
  if ('environmentOwners' in filter) {
    return filter.environmentOwners.some(owner =>
      environment?.owners.includes(owner.toLocaleLowerCase('en-US')),
    );
  }
  const { label, values } = filter;
  return (
    Object.hasOwn(stage.labels, label) &&
    (values === undefined || values.includes(stage.labels[label]))
  );
}

/**
 * A pipeline, as evaluated by permission rules.
 *
 * @public
 */
export interface PipelineResource {
  id: string;
  /** Ref of the entity that declares the pipeline. */
  entityRef: string;
  /** Entity refs of the owners of that entity, in lower case. */
  owners: string[];
}

/**
 * A stage, as evaluated by permission rules.
 *
 * @public
 */
export interface StageResource {
  pipeline: PipelineResource;
  name: string;
  labels: Record<string, string>;
  /** The stage's environment and its owners. */
  environment?: { name: string; formerNames?: string[]; owners: string[] };
}
