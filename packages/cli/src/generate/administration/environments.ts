import {
  placesNamed,
  repositoryKey,
  resolvedPath,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { nonEmpty, unique } from '../lists';
import { GeneratedPipeline, UNKNOWN_FILE, WHOLE_REPOSITORY } from '../Needs';
import { parseStages } from '../parseStages';
import { isGrantable, isGrantableCluster } from './grants';

/**
 * Declares an environment for each stage name that has branches, files or cluster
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
    const files = findOwnFiles(stage, others).filter(
      file => !branches.some(({ url }) => url === file.url),
    );
    return branches.length + files.length + objects.length > 0
      ? [{ ...stage, branches, files, objects }]
      : [];
  });

  const environments = [
    ...Map.groupBy(owners, ({ name }) => name).values(),
  ].map(group => ({
    name: group[0].name,
    owns: {
      repositories: nonEmpty([
        ...[
          ...Map.groupBy(
            group.flatMap(owner => owner.branches),
            ({ url }) => url,
          ).values(),
        ].map(items => ({
          url: items[0].url,
          branches: unique(items.map(({ branch }) => branch)),
        })),
        ...[
          ...Map.groupBy(
            group.flatMap(owner => owner.files),
            ({ url }) => url,
          ).values(),
        ].map(items => ({
          url: items[0].url,
          paths: unique(items.map(({ path }) => path)),
        })),
      ]),
      clusters: nonEmpty(
        [
          ...Map.groupBy(
            group.flatMap(owner => owner.objects),
            ({ cluster, namespace }) => `${cluster}/${namespace}`,
          ).values(),
        ].map(items => ({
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

type DescribedStage = ReturnType<typeof describeStages>[number];

/** The files and folders that a stage names in full, and that no other stage names or writes. */
function findOwnFiles(stage: DescribedStage, others: DescribedStage[]) {
  // A path in a step can start with the folder of the clone.
  const namedPaths = ({ places }: DescribedStage) =>
    [...places.paths].map(path => `/${resolvedPath(path)}/`.toLowerCase());
  return stage.destinations.filter(({ url, path }) => {
    const segments = `/${path}/`.toLowerCase();
    const isUsedBy = (other: DescribedStage) =>
      namedPaths(other).some(it => it.includes(segments)) ||
      other.destinations.some(
        it =>
          repositoryKey(it.url) === repositoryKey(url) &&
          (it.path === WHOLE_REPOSITORY || path.startsWith(`${it.path}/`)),
      );
    return (
      isGrantable(url) &&
      stage.places.addresses.has(url) &&
      /^[\w.@ /-]+$/.test(path) &&
      path !== UNKNOWN_FILE &&
      namedPaths(stage).some(it => it.endsWith(segments)) &&
      !others.some(isUsedBy)
    );
  });
}

/** The resources of each stage, as the backend finds them. */
function describeStages(pipeline: GeneratedPipeline) {
  const { name } = pipeline.document.metadata;
  return parseStages(pipeline.document).map(stage => ({
    pipeline,
    name: stage.name,
    places: placesNamed(stage, { name, id: name, entityRef: name }),
    destinations: pipeline.needs
      .ofType('destination')
      .filter(need => need.stage === stage.name),
  }));
}
