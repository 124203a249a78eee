import { placesNamed } from '@promotions/backstage-plugin-promotions-common/engine';
import { groupBy, nonEmpty, unique } from '../lists';
import { GeneratedPipeline } from '../Needs';
import { parseStages } from '../parseStages';
import { isGrantable, isGrantableCluster } from './grants';

/**
 * Declares an environment for each stage name that has branches or cluster
 * objects of its own. Owning a shared resource would move the other stages that
 * use it into the environment, or lock them out.
 *
 * @returns the environments, upstream first, and the stages that belong to them
 */
export function inferEnvironments(pipelines: GeneratedPipeline[]) {
  const stages = pipelines.flatMap(describeStages);
  const owners = stages.flatMap(stage => {
    const others = stages.filter(({ name }) => name !== stage.name);
    const needed = <T extends 'repository' | 'cluster'>(type: T) =>
      stage.pipeline.needs
        .ofType(type)
        .filter(need => need.stage === stage.name);
    const branches = needed('repository')
      .filter(({ url }) => isGrantable(url) && stage.places.addresses.has(url))
      .flatMap(({ url, branches: pushed = [] }) =>
        pushed.map(branch => ({ url, branch })),
      )
      .filter(
        ({ branch }) =>
          // Other stages use the default branch without naming it.
          !['main', 'master'].includes(branch) &&
          /^[^$*?]+$/.test(branch) &&
          stage.places.branches.has(branch) &&
          !others.some(({ places }) => places.addresses.has(branch)),
      );
    const objects = (stage.places.clusters ?? []).flatMap(
      ({ cluster, namespace, name }) =>
        name &&
        isGrantableCluster({ cluster, namespace, names: [name] }) &&
        needed('cluster').some(need => need.names?.includes(name)) &&
        !others.some(({ places }) =>
          places.clusters?.some(
            other =>
              other.namespace === namespace && (other.name ?? name) === name,
          ),
        )
          ? [{ cluster, namespace, name }]
          : [],
    );
    return branches.length + objects.length > 0
      ? [{ ...stage, branches, objects }]
      : [];
  });

  const environments = groupBy(owners, ({ name }) => name).map(group => ({
    name: group[0].name,
    owns: {
      repositories: nonEmpty(
        groupBy(
          group.flatMap(owner => owner.branches),
          ({ url }) => url,
        ).map(items => ({
          url: items[0].url,
          branches: unique(items.map(({ branch }) => branch)),
        })),
      ),
      clusters: nonEmpty(
        groupBy(
          group.flatMap(owner => owner.objects),
          ({ cluster, namespace }) => `${cluster}/${namespace}`,
        ).map(items => ({
          cluster: items[0].cluster,
          namespaces: [items[0].namespace],
          names: unique(items.map(({ name }) => name)),
        })),
      ),
    },
  }));
  return {
    environments,
    hasEnvironment: (pipeline: GeneratedPipeline, stage: string) =>
      owners.some(owner => owner.pipeline === pipeline && owner.name === stage),
  };
}

/** The resources of each stage, as the backend finds them. */
function describeStages(pipeline: GeneratedPipeline) {
  const { name } = pipeline.document.metadata;
  return parseStages(pipeline.document).map(stage => ({
    pipeline,
    name: stage.name,
    places: placesNamed(stage, { name, id: name, entityRef: name }),
  }));
}
